/** What a learner may set: the size of cluster and quorums, and the load. */
import type { Parameter } from "../../../kernel/settings.ts";
import { drillParameter } from "../../../protocols/crash-drill.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const NOT_BOTH = "the crash drill needs an idle leader: set the load to 0, or the drill off";

export const parameters: readonly Parameter[] = [
  {
    id: "servers",
    label: "Servers",
    help: "How many servers keep the log.",
    values: ["3", "5"].map((value) => ({ value, label: value })),
    atStart: true,
  },
  {
    id: "quorum",
    label: "Phase 2 quorum",
    help: "How many servers must accept a value. The fewer they are, the more promises a new leader needs.",
    values: [
      { value: "majority", label: "Majority" },
      { value: "1", label: "1" },
      { value: "2", label: "2" },
      { value: "all", label: "All" },
    ],
    atStart: true,
  },
  {
    id: "load",
    label: "Extra commands per second",
    help: "How many commands a second an application on the leader adds to those of the clients.",
    values: [
      { value: "0", label: "0" },
      { value: "100", label: "100", costly: true },
      { value: "1000", label: "1,000", costly: true },
    ],
  },
  drillParameter,
  workloadParameter,
];
