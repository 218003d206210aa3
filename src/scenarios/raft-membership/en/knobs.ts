/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "method",
    label: "Membership changes",
    help: "How members change: one server at a time, or any number at once by joint consensus.",
    values: [
      { value: "single", label: "One at a time" },
      { value: "joint", label: "Joint consensus" },
    ],
  },
  workloadParameter,
  {
    id: "voters",
    label: "Initial voters",
    help: "How many of the five servers form the cluster at first, when the logs are empty; the others are spare.",
    atStart: true,
    values: [
      { value: "3", label: "3" },
      { value: "4", label: "4" },
    ],
  },
  {
    id: "start",
    label: "Initial logs",
    help: "Whether the servers start with empty logs, or where the bug of 2015 begins.",
    atStart: true,
    values: [
      { value: "empty", label: "Empty" },
      {
        value: "half-told",
        label: "Partly replicated change",
        help: "Of four voters n1 led term 1 and took in n5. Only these two know of that.",
      },
    ],
  },
];
