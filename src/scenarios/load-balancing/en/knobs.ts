/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "algorithm",
    label: "Algorithm",
    help: "Which server gets the next request.",
    values: [
      { value: "round-robin", label: "Round robin", help: "Each in turn." },
      { value: "random", label: "Random", help: "One drawn at random." },
      {
        value: "two-choices",
        label: "Two choices",
        help: "Of two drawn at random, the one with fewer requests.",
      },
      {
        value: "least-connections",
        label: "Least connections",
        help: "The one of all with the fewest requests.",
      },
      {
        value: "weighted",
        label: "Weighted",
        help: "In turn, but s1 as often as its weight says.",
      },
    ],
  },
  {
    id: "load",
    label: "Load (ρ)",
    help: "How much the clients ask, as a share of what all servers can do at full speed: 30% to 95%.",
    values: [
      { value: "70%", label: "70%" },
      { value: "30%", label: "30%" },
      { value: "50%", label: "50%" },
      { value: "80%", label: "80%" },
      { value: "90%", label: "90%" },
      { value: "95%", label: "95%" },
    ],
  },
  {
    id: "speed",
    label: "Speed of s1",
    help: "How fast server s1 works, from a quarter of full speed to full; the others work at full speed.",
    values: [
      { value: "100%", label: "100%" },
      { value: "50%", label: "50%" },
      { value: "25%", label: "25%" },
    ],
  },
  {
    id: "weight",
    label: "Weight of s1",
    help: "How much of a full share s1 gets under “Weighted,” from a quarter to a whole one. Nothing else looks at it.",
    values: [
      { value: "100%", label: "100%" },
      { value: "50%", label: "50%" },
      { value: "25%", label: "25%" },
    ],
  },
  {
    id: "servers",
    label: "Servers",
    help: "How many servers stand behind the balancer, 5 to 50; the load grows with them. Chosen before a run starts.",
    values: ["5", "10", "20", "50"].map((value) => ({ value, label: value })),
    atStart: true,
  },
  // The load setting controls the request rate, so this one is only a switch.
  {
    ...workloadParameter,
    help: "Whether clients send requests on their own.",
    values: [
      { value: "on", label: "On" },
      { value: "off", label: "Off" },
    ],
  },
];
