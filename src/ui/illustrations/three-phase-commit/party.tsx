/** The party itself, which has whatever the shops have committed. */
import type { States } from "../../../protocols/three-phase-commit/illustrations.ts";
import {
  At,
  Bubble,
  Chip,
  EDGE,
  hueOf,
  Person,
  SCENERY,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Confetti } from "../two-phase-commit/parts/Confetti.tsx";
import { Good, hueOfWord } from "../two-phase-commit/parts/Goods.tsx";
import { Grandma } from "./parts/Grandma.tsx";

const PENNANTS = 12;
/** Each guest has a look and a place, as a fraction of the width. */
const GUESTS = [
  [5, 0.08],
  [4, 0.22],
  [0, 0.78],
  [1, 0.92],
] as const;

function Picture({ facts: { shops }, width, height }: PictureProps<States>) {
  const { isForChild } = useEnvironment();
  const isOn = shops.every(({ state }) => state === "committed");
  const mood = isOn ? "happy" : "worried";
  const [person, good, size] = width > 500 ? [104, 130, 19] : [62, 80, 13];
  const [table, pennant] = [0.56 * height, width / PENNANTS];
  const cheer = isForChild ? "Best party ever!" : "Lovely! Same time next century?";
  return (
    <>
      <rect width={width} height={height} style={{ fill: isOn ? SCENERY.dawn : SCENERY.wall }} />
      {isOn && <Confetti width={width} height={table} />}
      {isOn &&
        Array.from({ length: PENNANTS }, (_, i) => (
          <path
            key={i}
            d={`M${i * pennant} 0 h${pennant} l${-pennant / 2} ${0.6 * pennant} Z`}
            style={{ fill: tint(hueOf(i), 0.7) }}
          />
        ))}
      {GUESTS.map(([look, place]) => (
        <Person
          key={look}
          look={look}
          x={place * width}
          y={table - 0.44 * person}
          size={person}
          mood={mood}
        />
      ))}
      <At x={width / 2} y={table - 0.8 * person}>
        {isForChild ? (
          <Person id="c1" y={0.1 * person} size={1.6 * person} mood={mood} />
        ) : (
          <Grandma size={0.8 * person} mood={mood} />
        )}
        <Bubble
          y={-0.72 * person}
          text={isOn ? cheer : "Is it on yet?"}
          hue={isOn ? "good" : undefined}
          size={size + 2}
        />
      </At>
      <rect y={table} width={width} height={height - table} style={{ fill: SCENERY.paper }} />
      <path d={`M0 ${table} H${width}`} strokeWidth={2} style={{ stroke: EDGE }} />
      {shops.map(({ id, state }, i) => (
        <At key={id} x={((i + 0.5) * width) / shops.length}>
          <Good index={i} y={0.73 * height} size={good} isFaded={state !== "committed"} />
          <Chip
            y={height - 26}
            text={`${id}${width > 500 ? ": " : "\n"}${state}`}
            hue={hueOfWord(state)}
            look="solid"
            size={size}
          />
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => facts.shops.map(({ id, state }) => `${id} is ${state}.`).join(" "),
  Picture,
} satisfies Drawing<States>;
