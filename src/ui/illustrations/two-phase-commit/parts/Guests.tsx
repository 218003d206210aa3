/** The guests, who show up in party hats once the party is booked or ruined. */
import type { Street } from "../../../../protocols/two-phase-commit/street.ts";
import {
  At,
  Bubble,
  EDGE,
  hueOf,
  Person,
  tint,
  useEnvironment,
  type PictureProps,
} from "../../kit/index.ts";
import { layoutOf } from "./layout.ts";

/** These looks leave out the clients and the coordinator. The last guest's look depends on the story's cast. */
const LOOKS = [4, 7, 5, 6];
const SPEAKER = 2;
/** A guest makes one of these remarks if the room, the cake, or the band is missing. */
const GRIPES = ["A sidewalk\nparty?", "I only came\nfor the cake.", "Should we\njust hum?"];

/** Returns whether the learner is out to ruin the party, as in every exercise of two-phase commit. */
export function useIsSabotage({ needsMajority }: Street): boolean {
  const { actionOn, isChallenge } = useEnvironment();
  const hasMoves =
    actionOn({ type: "node", id: "p3" }) !== null ||
    actionOn({ type: "link", from: "tm", to: "p3" }) !== null;
  // Only three-phase commit says whether it needs a majority.
  return needsMajority === undefined && (Boolean(isChallenge) || hasMoves);
}

function remarkOn(shops: Street["shops"], isSabotage: boolean): string {
  if (shops.every(({ isMissing }) => isMissing)) return "I wore a hat\nfor this?";
  if (shops.every(({ isMissing }, i) => isMissing === i > 0)) return "Well… it’s a\nnice room.";
  const boast = isSabotage ? "Nice try! The\nparty’s still on." : "Best party\never!";
  return GRIPES.find((_, i) => shops[i]?.isMissing) ?? boast;
}

interface GuestProps {
  readonly index: number;
  readonly x: number;
  readonly bottom: number;
  readonly size: number;
  readonly mood: "happy" | "worried" | "sad";
}

/** Draws one guest, whose party hat droops if the party is ruined. */
export function Guest({ index, x, bottom, size, mood }: GuestProps) {
  const { isForChild } = useEnvironment();
  return (
    <At x={x} y={bottom - 0.42 * size} scale={size / 50}>
      <Person look={LOOKS[index] ?? (isForChild ? 3 : 2)} size={50} mood={mood} />
      <At y={-10} rotate={mood === "sad" ? 42 : 0}>
        <path
          d="M-7 -12 L0 -28 L7 -12 Z"
          strokeWidth={1.5}
          style={{ fill: tint(hueOf(index), 0.7), stroke: EDGE }}
        />
      </At>
    </At>
  );
}

interface GuestsProps extends PictureProps<Street> {
  /** Whether they have to stand at the edges, because the road has wires on it. */
  readonly isAside: boolean;
}

export function Guests({ facts, width, height, isAside }: GuestsProps) {
  const { shops } = facts;
  const isSabotage = useIsSabotage(facts);
  const { isNarrow } = layoutOf(width, height);
  const isRuined = shops.some(({ isMissing }) => isMissing);
  const size = isNarrow ? 38 : 50;
  const places = isAside
    ? (isNarrow ? [18] : [26, 68]).flatMap((x) => [x, width - x])
    : isNarrow
      ? [26, 66, 136, 304, 344]
      : [93, 147, 300, 573, 627];
  const guests = places.map((x, i) => (
    <Guest key={i} index={i} x={x} bottom={height} size={size} mood={isRuined ? "sad" : "happy"} />
  ));
  return (
    <>
      {guests}
      {!isAside && (
        <Bubble
          x={places[SPEAKER]! + size / 2}
          y={height - (isNarrow ? 25 : 29)}
          side="right"
          text={remarkOn(shops, isSabotage)}
          size={isNarrow ? 13 : 15}
        />
      )}
    </>
  );
}
