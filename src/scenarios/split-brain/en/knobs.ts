/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "silence",
    label: "Failover timeout",
    help: "How long a standby hears no heartbeat before it wants to take over, 0.6 s to 3 s, and by chance up to twice that. Heartbeats come every 0.4 s.",
    values: [
      { value: "1200ms", label: "1.2 s" },
      {
        value: "600ms",
        label: "0.6 s",
        help: "Back in service sooner, and deceived more often.",
      },
      {
        value: "3s",
        label: "3 s",
        help: "Rarely deceived, and longer without a primary.",
      },
    ],
  },
  workloadParameter,
];
