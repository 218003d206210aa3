/** What a learner may set. */
import type { Parameter } from "../../../kernel/settings.ts";
import { drillParameter } from "../../../protocols/crash-drill.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "servers",
    label: "Servers",
    help: "How many servers keep the counter. A majority of them is a quorum.",
    values: ["3", "5"].map((value) => ({ value, label: value })),
    atStart: true,
  },
  drillParameter,
  workloadParameter,
];
