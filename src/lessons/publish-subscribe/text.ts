/** Prepared runs behind the lab’s buttons. */
import type { Preset } from "#sdk";

export const presets: readonly Preset[] = [
  {
    id: "one-of-ten",
    label: "Crash 1 of 10 consumers",
    help: "c10 crashes at 9 s. Watch how many partitions stand still.",
    opens: [
      "set consumers 10",
      "set partitions 10",
      "set others none",
      "set setup 5s",
      "at 9s crash c10",
    ],
  },
  {
    id: "long-pause",
    label: "Long pause",
    help: "c1 is paused for longer than the session timeout, in the middle of an event.",
    opens: [
      "set workload off",
      "at 2s client shop publish Ann",
      "at 2.35s pause c1",
      "at 3s client shop publish Ann",
      "at 9s resume c1",
    ],
  },
  {
    id: "falling-behind",
    label: "Consumer lag",
    help: "One consumer cannot keep up. Try a larger batch.",
    opens: ["set consumers 1", "set partitions 1"],
  },
];
