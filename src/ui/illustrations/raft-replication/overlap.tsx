/** Draws the servers that stored a write and the servers that elected the next leader. */
import type { Groups } from "../../../protocols/raft/tour.ts";
import type { Drawing } from "../kit/index.ts";
import { describeGroups, Loops } from "./parts/Loops.tsx";

export default {
  sizes: [
    [360, 170],
    [360, 140],
  ],
  describe: describeGroups,
  Picture: (props) => <Loops {...props} isLive />,
} satisfies Drawing<Groups>;
