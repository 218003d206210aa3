/** Set-ups behind the lab's buttons. */
import type { Preset } from "#sdk";

export const presets: readonly Preset[] = [
  {
    id: "comeback",
    label: "The bully returns",
    help: "A new run: n6 crashes, n5 is elected, and n6 restarts.",
    opens: ["at 1s crash n6", "at 6s restart n6"],
  },
  {
    id: "worst-ring",
    label: "Worst-case ring",
    help: "A new run: ten nodes on a ring, each stronger than the next.",
    opens: ["set algorithm ring", "set nodes 10", "set seats falling"],
  },
];
