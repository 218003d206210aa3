/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "load",
    label: "Load",
    help: "How much the users ask, as a share of what the server can do at full speed: 30% to 150%. It is made for 70%.",
    values: [
      { value: "60%", label: "60%" },
      { value: "30%", label: "30%" },
      { value: "50%", label: "50%" },
      { value: "70%", label: "70%" },
      { value: "150%", label: "150% (overload)" },
    ],
  },
  {
    id: "speed",
    label: "Server speed",
    help: "How fast its workers serve, from a tenth of full speed to full.",
    values: [
      { value: "100%", label: "100%" },
      { value: "50%", label: "50%" },
      { value: "25%", label: "25%" },
      { value: "10%", label: "10%" },
    ],
  },
  {
    id: "retries",
    label: "Maximum retries",
    help: "How often a request is tried again at most, none to three times, as far as the budget allows.",
    values: [
      { value: "3", label: "3" },
      { value: "1", label: "1" },
      { value: "0", label: "0" },
    ],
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
