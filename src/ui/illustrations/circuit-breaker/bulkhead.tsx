/** A client is a ship that stuck requests flood. The learner places a bulkhead that suits both a good day and a bad one. */
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Bubble,
  color,
  EDGE,
  Emblem,
  ExampleTag,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
} from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { useDial } from "../kit/use-dial.ts";
import { BROWSING, CHECKING_OUT, turnedAway, WORKERS } from "./parts/compartments.ts";

const PITCH = 62;
const DAYS = [
  {
    title: `Normal day: ${BROWSING} are browsing`,
    isFrozen: false,
    right: "Room for\nall of us!",
    wrong: "Why can’t\nI browse?",
  },
  {
    title: `s1 freezes: ${CHECKING_OUT} want to pay`,
    isFrozen: true,
    right: "Checkout\nstill works!",
    wrong: "I can’t even\ncheck out!",
  },
];
const HULL = "M-215 -40 H240 Q225 20 186 36 H-190 Q-215 20 -215 -40 Z";

const wallAt = (limit: number): number => PITCH * (limit - WORKERS / 2);

/** Draws a hull around the origin. The workers to the left of the wall are the ones that may call the server. */
function Ship({ limit, isFrozen }: { readonly limit: number; readonly isFrozen: boolean }) {
  const isSinking = isFrozen && limit === WORKERS;
  const wall = wallAt(limit);
  const water = { fill: tint("blue", 0.55) };
  const isServing = (i: number) =>
    isFrozen ? i >= limit && i < limit + CHECKING_OUT : i < Math.min(limit, BROWSING);
  return (
    <At y={isSinking ? 4 : -8} rotate={isSinking ? -5 : 0}>
      <Person
        x={190}
        y={-78}
        look={isFrozen ? 3 : 6}
        size={80}
        mood={turnedAway(limit, isFrozen) > 0 ? "sad" : "happy"}
      />
      <path
        d="M-70 -40 v-34 h130 l20 34 Z"
        strokeWidth={3}
        style={{ fill: tint("green", 0.3), stroke: EDGE }}
      />
      <Text y={-57} text="c1" size={24} />
      <path d={HULL} style={isSinking ? water : { fill: SCENERY.wood }} />
      {isFrozen && !isSinking && (
        <path d={`M-215 -40 H${wall} V36 H-190 Q-215 20 -215 -40 Z`} style={water} />
      )}
      <path d={`M${wall} -37 V33`} strokeWidth={9} style={{ stroke: EDGE }} />
      <path d={HULL} strokeWidth={3} style={{ fill: "none", stroke: EDGE }} />
      {Array.from({ length: WORKERS }, (_, i) => (
        <At key={i} x={PITCH * (i + 0.5 - WORKERS / 2)} y={-2}>
          <Emblem name="gear" size={52} />
          {isFrozen && i < limit && <Mark kind="waiting" size={26} />}
          {isServing(i) && <Emblem name={isFrozen ? "credit-card" : "guitar"} size={46} />}
        </At>
      ))}
    </At>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [scale, size, x] = width > 500 ? [1, 19, 290] : [0.58, 13, 134];
  const dial = useDial(
    "The bulkhead",
    [1, 2, 3, 4, 5, 6],
    WORKERS,
    (count) => `${count} ${count === 1 ? "worker" : "workers"}`,
  );
  const tall = (height - 56) / 2;
  const level = 0.8 * tall;
  const waves = ` q${width / 24} 12 ${width / 12} 0`.repeat(12);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      {DAYS.map(({ title, isFrozen, right, wrong }, row) => {
        const isRight = turnedAway(dial.value, isFrozen) === 0;
        return (
          <At key={title} y={tall * row}>
            <path
              d={`M0 ${level}${waves} V${tall + 56 * row} H0 Z`}
              style={{ fill: color("blue"), opacity: 0.3 }}
            />
            <Text
              x={14}
              y={20}
              anchor="start"
              text={title}
              size={size + 1}
              hue={isRight ? "good" : "bad"}
            />
            <At x={x} y={level - 4} scale={scale}>
              <Ship limit={dial.value} isFrozen={isFrozen} />
            </At>
            <Bubble
              x={x + 224 * scale}
              y={level - 4 - 94 * scale}
              side="right"
              text={isRight ? right : wrong}
              size={size}
            />
          </At>
        );
      })}
      <Text
        x={14}
        y={height - 14}
        anchor="start"
        text={`${dial.value} of ${WORKERS} workers may call s1`}
        size={size}
      />
      <ExampleTag x={width - 6} y={height - 15} anchor="end" size={13} />
      <Thumb dial={dial} at={(limit) => [x + scale * wallAt(limit), height - 46]} />
      <Cheer when={DAYS.every(({ isFrozen }) => turnedAway(dial.value, isFrozen) === 0)} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `A wall divides the ${WORKERS} workers of c1. ${DAYS.map(({ title }) => `${title}.`).join(" ")}`,
  Picture,
} satisfies Drawing<null>;
