/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "termination",
    label: "Prepared participants ask",
    help: "Whom a participant asks that has voted Yes and hears no decision.",
    values: [
      {
        value: "coordinator",
        label: "The coordinator",
        help: "Only the coordinator is asked: the plain protocol.",
      },
      {
        value: "cooperative",
        label: "Everyone",
        help: "The cooperative termination protocol: a participant that knows the decision, or has not voted, can help.",
      },
    ],
  },
  {
    id: "unwilling",
    label: "Always votes no",
    help: "A participant that votes No on whatever it is asked.",
    values: [
      { value: "nobody", label: "Nobody" },
      { value: "p1", label: "p1" },
      { value: "p2", label: "p2" },
      { value: "p3", label: "p3" },
    ],
  },
  workloadParameter,
];
