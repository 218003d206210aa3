/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "speed",
    label: "Events applied per second",
    help: "How fast the projection works. Steady traffic brings one event a second.",
    values: ["4", "2", "1.5", "1.1", "1.05", "1"].map((value) => ({ value, label: value })),
  },
  {
    id: "snapshots",
    label: "Snapshots",
    help: "How often the account’s state is saved, so that a handler need not fold the whole log.",
    values: [
      { value: "5", label: "Every 5 events" },
      { value: "0", label: "Never" },
    ],
  },
  {
    id: "dual-write",
    label: "Write order without the outbox",
    help: "In which order a handler writes to store and queue while the rule “outbox” is off.",
    values: [
      { value: "save-first", label: "Save first" },
      { value: "publish-first", label: "Publish first" },
    ],
  },
  {
    id: "traffic",
    label: "Workload type",
    help: "Who uses the account.",
    atStart: true,
    values: [
      { value: "mixed", label: "Mixed", help: "Two clients deposit, withdraw and read." },
      { value: "steady", label: "Steady", help: "One client deposits once a second." },
    ],
  },
  workloadParameter,
];
