/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "banks",
    label: "Banks",
    help: "How many there are. Each begins with 100 coins.",
    atStart: true,
    values: ["3", "2", "5"].map((value) => ({ value, label: value })),
  },
  {
    id: "workload",
    label: "Payments per second",
    help: "How often each bank pays another, on average. Unless it is off, p starts a snapshot every two seconds.",
    values: [
      ...["1", "0.2", "2", "4"].map((value) => ({ value, label: value })),
      { value: "off", label: "Off", help: "Only when you fire a bank’s timer." },
    ],
  },
];
