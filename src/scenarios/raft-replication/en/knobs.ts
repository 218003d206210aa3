/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  workloadParameter,
  {
    id: "batch",
    label: "Entries per message",
    help: "How many entries of the log travel in one AppendEntries.",
    values: [
      { value: "1", label: "1" },
      { value: "16", label: "16" },
    ],
  },
  {
    id: "snapshots",
    label: "Snapshots",
    help: "After how many applied entries a server takes a snapshot in their place.",
    values: [
      { value: "8", label: "Every 8 entries" },
      { value: "off", label: "Never" },
    ],
  },
  {
    id: "servers",
    label: "Servers",
    help: "How many servers the cluster has, when it starts empty.",
    atStart: true,
    values: [
      { value: "5", label: "5" },
      { value: "3", label: "3" },
    ],
  },
  {
    id: "start",
    label: "Initial logs",
    help: "Whether the servers start with empty logs or with those of one of the paper's figures.",
    atStart: true,
    values: [
      { value: "empty", label: "Empty" },
      { value: "figure-7", label: "Figure 7", help: "A leader and six followers, (a) to (f)." },
      { value: "figure-8", label: "Figure 8", help: "Between (b) and (c)." },
    ],
  },
];
