/** Prepared troubles of the lab. */
import type { Preset } from "#sdk";

export const presets: readonly Preset[] = [
  {
    id: "window-boundary",
    label: "Burst at the window boundary",
    help: "A fixed window of 100 a minute. The bot floods for one second, just as g1’s clock starts a new minute.",
    opens: [
      "set limiter window",
      "set limit 100",
      "set bot 0",
      "clock g1 +58s",
      "at 1.4s set bot 250",
      "at 2.4s set bot 0",
    ],
  },
  {
    id: "bad-release",
    label: "Deploy a buggy canary",
    help: "Half of the requests for /films go to a buggy version, until the analysis after 30 s.",
    opens: ["set limit 100", "set canary 50%"],
  },
  {
    id: "forget-counters",
    label: "Restart the gateway",
    help: "The bot uses up its 3 tokens. Then g1 restarts, and the bucket is full again.",
    opens: ["set limit 3", "at 3.2s crash g1", "at 4s restart g1"],
  },
];
