/** The lab's presets. */
import type { Preset } from "#sdk";

export const presets: readonly Preset[] = [
  {
    id: "moving-hot-spot",
    label: "A moving hot spot",
    help: "All reads go to the newest keys. The balancer keeps splitting ranges, but it’s always a step behind.",
    opens: ["set traffic newest"],
  },
  {
    id: "crash-in-a-move",
    label: "Crash during a move",
    help: "s3 crashes just before the handover arrives. No shard serves 420–499 until s3 is back.",
    opens: [
      "set traffic even",
      "set workload off",
      "latency all 100ms",
      "at 1s client c1 move 420 s3",
      "at 1.45s crash s3",
      "at 5s restart s3",
    ],
  },
];
