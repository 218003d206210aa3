/** The lab's buttons. */
import type { Preset } from "#sdk";

export const presets: readonly Preset[] = [
  {
    id: "duplicates",
    label: "Duplicate messages",
    key: "D",
    help: "From now on the network duplicates half of all messages.",
    script: () => ["duplication all 50%"],
  },
  {
    id: "sdk",
    label: "Mimic the A2A SDK",
    help: "A new run without the two rules that @a2a-js/sdk 1.3.0 lacks. The first task is canceled while its result is saved.",
    opens: [
      "rule deduplicate off",
      "rule report-stored-state off",
      "latency all 100ms",
      "at 2.65s client c1 cancel",
    ],
  },
];
