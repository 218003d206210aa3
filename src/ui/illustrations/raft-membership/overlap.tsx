/** Draws a majority of the old list and a majority of the new one. */
import type { Groups } from "../../../protocols/raft/tour.ts";
import {
  At,
  Chip,
  Crown,
  SCENERY,
  Scenery,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { describeGroups, Loops } from "../raft-replication/parts/Loops.tsx";
import { Voter } from "./parts/Voter.tsx";

/** The room for the outcome in a wide picture. */
const ASIDE = 190;

function Picture(props: PictureProps<Groups>) {
  const { facts, width, height } = props;
  const [old, next] = facts.groups;
  const isSafe = old!.members.some((id) => next!.members.includes(id));
  const drawServer = (id: string, hue: Hue, room: number) => (
    <At y={(hue === "good" ? -0.36 : -0.29) * room}>
      <Voter id={id} hue={hue} size={0.58 * room} expression={isSafe ? "glad" : "angry"} isRaised />
      {hue === "good" && (
        <Chip y={0.58 * room + 12} text="in both" hue="good" look="solid" size={13} />
      )}
    </At>
  );
  const verdict = isSafe ? "Only one side\ncan win" : "Both sides\ncan win!";
  const tone = isSafe ? "good" : "bad";
  if (width < 500)
    return (
      <>
        <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
        <Loops {...props} drawServer={drawServer} />
        <Chip
          x={width - 8}
          y={20}
          anchor="end"
          text={verdict.replace("\n", " ")}
          hue={tone}
          look="solid"
          size={13}
        />
      </>
    );
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      <Loops {...props} width={width - ASIDE} drawServer={drawServer} />
      <At x={width - ASIDE / 2} y={height / 2}>
        {(isSafe ? [0] : [-32, 32]).map((x) => (
          <Crown key={x} x={x} y={-28} size={54} />
        ))}
        <Chip y={24} text={verdict} hue={tone} look="solid" size={18} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: describeGroups,
  Picture,
} satisfies Drawing<Groups>;
