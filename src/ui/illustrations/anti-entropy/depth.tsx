/** An example of the one path that a repair follows through a tree of any height. */
import { useState } from "react";
import {
  At,
  Chip,
  color,
  ExampleTag,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";

const LEVELS = Array.from({ length: 18 }, (_, i) => 3 + i);
/** The sideways steps of the path, which repeat. */
const PATH = [0, -1, 0, -1, 0, 1, 2, 1];

/** Draws the tree from its root at the origin. It's 100 units tall. */
function Tree({ levels }: { readonly levels: number }) {
  const step = 84 / levels;
  const radius = Math.min(5, 0.42 * step);
  const xOf = (level: number) => 0.5 * step * PATH[level % PATH.length]!;
  return (
    <>
      <rect x={-7} y={90} width={14} height={12} style={{ fill: SCENERY.wood }} />
      <path
        d="M0 -12 L34 26 H26 L52 60 H44 L66 92 H-66 L-44 60 H-52 L-26 26 H-34 Z"
        style={{ fill: SCENERY.grass }}
      />
      {Array.from({ length: levels }, (_, i) => levels - i).map((level) =>
        (["good", "bad"] as const).map((hue) => {
          const x = hue === "bad" ? xOf(level) : 2 * xOf(level - 1) - xOf(level);
          return (
            <g
              key={`${level} ${hue}`}
              strokeWidth={radius / 3}
              style={{ fill: color(hue), stroke: color(hue) }}
            >
              <path d={`M${xOf(level - 1)} ${(level - 1) * step} L${x} ${level * step}`} />
              <circle cx={x} cy={level * step} r={0.8 * radius} />
            </g>
          );
        }),
      )}
      <circle r={radius} style={{ fill: color("bad") }} />
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [levels, setLevels] = useState(LEVELS[0]!);
  const leaves = (2 ** levels).toLocaleString("en-US");
  const font = width > 500 ? 20 : 13;
  const scale = (width / 225) * (0.6 + 0.02 * levels);
  return (
    <>
      <Scenery width={width} height={height} rx={14} fill={SCENERY.sky} />
      <ExampleTag x={width - 8} y={18} anchor="end" size={13} />
      <At x={0.32 * width} y={0.84 * height - 102 * scale} scale={scale}>
        <Tree levels={levels} />
      </At>
      <At x={0.79 * width} y={0.19 * height}>
        <Text text={`${leaves}\nleaves`} size={1.5 * font} />
        <Text y={0.165 * height} text="Checking every leaf" size={font} weight={500} />
        <Chip y={0.245 * height} text={`${leaves} hashes`} hue="warning" size={font} />
        <Text y={0.38 * height} text="Following the tree" size={font} weight={500} />
        <Chip
          y={0.475 * height}
          text={`${1 + 2 * levels} hashes`}
          hue="good"
          look="solid"
          size={1.6 * font}
        />
        <Text y={0.575 * height} text={`1 root + 2 × ${levels} levels`} size={font} weight={500} />
      </At>
      <Thumb
        at={(value) => [width * (0.1 + (0.8 * (value - 3)) / 17), 0.92 * height]}
        dial={createDial("Levels", LEVELS, [levels, setLevels])}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example. Finding one differing leaf takes 21 hashes among 1,024 leaves, and 41 among a million.",
  Picture,
} satisfies Drawing<null>;
