/** Draws the servers that stored a write and the servers that elected the next leader. */
import type { Groups } from "../../../protocols/raft/tour.ts";
import { Machine, Text, type Drawing, type Hue } from "../kit/index.ts";
import { describeGroups, Loops } from "./parts/Loops.tsx";

const drawServer = (id: string, hue: Hue, room: number) => (
  <Machine id={id} width={Math.min(66, room - 18)} height={50} hue={hue}>
    {hue === "good" && <Text text="both" hue="good" size={13} />}
  </Machine>
);

export default {
  sizes: [
    [360, 170],
    [360, 140],
  ],
  describe: describeGroups,
  Picture: (props) => <Loops {...props} drawServer={drawServer} />,
} satisfies Drawing<Groups>;
