/** The lab's presets. */
import type { Preset } from "#sdk";

export const presets: readonly Preset[] = [
  {
    id: "comeback",
    label: "The bully returns",
    help: "Starts a new run in which n6 crashes, n5 is elected, and n6 restarts.",
    opens: ["at 1s crash n6", "at 6s restart n6"],
  },
  {
    id: "worst-ring",
    label: "Worst-case ring",
    help: "Starts a new run with ten nodes on a ring, in descending order.",
    opens: ["set algorithm ring", "set nodes 10", "set seats falling"],
  },
];
