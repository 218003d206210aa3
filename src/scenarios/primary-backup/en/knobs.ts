/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "replication",
    label: "Replication",
    help: "When the primary says “done”: how many of its two backups must have the write by then.",
    values: [
      {
        value: "semi-synchronous",
        label: "Semi-sync",
        help: "One backup has the write on disk, whichever is first.",
      },
      {
        value: "asynchronous",
        label: "Async",
        help: "At once. Updates leave in batches, every 0.6 s.",
      },
      {
        value: "synchronous",
        label: "Sync",
        help: "Both backups have it. While one is down nothing can be written.",
      },
    ],
  },
  {
    id: "failover",
    label: "Failover",
    help: "What the operator does when the primary has been silent for 1.6 s.",
    values: [
      {
        value: "automatic",
        label: "Automatic",
        help: "It promotes a backup by itself.",
      },
      {
        value: "by-hand",
        label: "Manual",
        help: "It rings the bell and waits until a client calls: “client c1 failover”.",
      },
    ],
  },
  {
    id: "silence",
    label: "If backups are unreachable",
    help: "What the primary does when the backups that it waits for have been silent for 2 s.",
    values: [
      {
        value: "wait",
        label: "Wait",
        help: "It waits as long as it takes, and its clients with it.",
      },
      {
        value: "carry-on",
        label: "Continue alone after 2 s",
        help: "It answers by itself, as if it were asynchronous, until a backup has caught up. Then nothing is promised.",
      },
    ],
  },
  workloadParameter,
];
