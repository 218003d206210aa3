/** Draws a majority of the old list and a majority of the new one. */
import type { Groups } from "../../../protocols/raft/tour.ts";
import type { Drawing } from "../kit/index.ts";
import { describeGroups, Loops } from "../raft-replication/parts/Loops.tsx";

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: describeGroups,
  Picture: Loops,
} satisfies Drawing<Groups>;
