/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "multiplier",
    label: "Suspicion timeout (λ)",
    help: "How long a suspect has to refute: λ⌈log₂(n + 1)⌉ protocol periods, λ from 1 to 8. With 8 members and λ = 6, everybody has probed the suspect once more by then.",
    values: [
      { value: "6", label: "λ = 6 (24 periods)" },
      { value: "1", label: "λ = 1 (4 periods)" },
      { value: "2", label: "λ = 2 (8 periods)" },
      { value: "3", label: "λ = 3 (12 periods)", help: "As in the paper’s experiments." },
      { value: "4", label: "λ = 4 (16 periods)" },
      { value: "5", label: "λ = 5 (20 periods)" },
      { value: "8", label: "λ = 8 (32 periods)" },
    ],
  },
  {
    id: "period",
    label: "Protocol period (T′)",
    help: "How often a member pings another: once in 0.5 to 2 seconds. At least three round trips, so that helpers can answer within it.",
    values: [
      { value: "500ms", label: "0.5 s" },
      { value: "1s", label: "1 s" },
      { value: "2s", label: "2 s" },
    ],
  },
  {
    id: "helpers",
    label: "Indirect probes (k)",
    help: "How many members are asked to ping in one’s place: 1 to 5.",
    values: [
      { value: "3", label: "K = 3" },
      { value: "1", label: "K = 1", help: "As in the paper’s experiments." },
      { value: "2", label: "K = 2" },
      { value: "5", label: "K = 5" },
    ],
  },
  {
    id: "order",
    label: "Probe order",
    help: "Round robin reaches everybody within 2n − 1 periods; at random, only most probably.",
    values: [
      {
        value: "round-robin",
        label: "Round robin",
        help: "Each once in a round, in a drawn order (§4.3).",
      },
      { value: "random", label: "Random", help: "Anybody, each time anew (§3.1)." },
    ],
  },
  {
    id: "members",
    label: "Members (n)",
    help: "How many members the group has: 8 to 12. Chosen before the start.",
    atStart: true,
    values: [
      { value: "8", label: "8" },
      { value: "10", label: "10" },
      { value: "12", label: "12" },
    ],
  },
];
