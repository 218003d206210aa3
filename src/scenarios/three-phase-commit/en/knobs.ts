/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";
import { PROTOCOLS } from "../termination.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "protocol",
    label: "Protocol",
    help: "How the transaction is decided. Turning it begins a new run.",
    atStart: true,
    values: [
      {
        value: PROTOCOLS.three,
        label: "3PC",
        help: "Three phases. The participants that answer in time finish without the others.",
      },
      {
        value: PROTOCOLS.two,
        label: "2PC",
        help: "Two phases. Prepared participants ask each other, and wait if nobody knows the decision.",
      },
      {
        value: PROTOCOLS.quorums,
        label: "E3PC",
        help: "Three phases with quorums. Only a majority of the participants may finish without the others.",
      },
    ],
  },
  {
    id: "participants",
    label: "Participants",
    help: "How many databases take part in each transaction.",
    atStart: true,
    values: ["3", "5"].map((value) => ({ value, label: value })),
  },
  workloadParameter,
];
