/** A close-up of the partition that separates the hall from the other two shops. */
import type { States } from "../../../protocols/three-phase-commit/illustrations.ts";
import {
  At,
  Chip,
  color,
  Crown,
  Emblem,
  Link,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Good, hueOfWord } from "../two-phase-commit/parts/Goods.tsx";

/** These places and widths are fractions of the picture's width. */
const COLUMNS = [0.16, 0.54, 0.84];
const ISLANDS = [
  { left: 0.005, span: 0.31, text: "1 of 3:\ntoo few", hue: "warning" },
  { left: 0.385, span: 0.61, text: "2 of 3:\na majority", hue: "good" },
] as const;

function Picture({ facts: { shops }, width, height, messages }: PictureProps<States>) {
  const [zoom, size] = width > 500 ? [1.6, 20] : [1, 13];
  const road = 0.86 * height;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.water} />
      {ISLANDS.map(({ left, span, text, hue }) => (
        <At key={hue} x={left * width}>
          <Scenery y={8} width={span * width} height={height - 16} rx={28} fill={SCENERY.sand} />
          <Text
            x={(span * width) / 2}
            y={0.12 * height}
            text={text}
            hue={hue}
            size={size + 3}
            weight={800}
          />
        </At>
      ))}
      <path
        d={`M${0.35 * width - 7} 0 ${`l14 ${height / 12} l-14 ${height / 12} `.repeat(6)}`}
        strokeWidth={4}
        style={{ fill: "none", stroke: color("bad") }}
      />
      {shops.slice(0, COLUMNS.length).map(({ id, state, record, isBackup, lock }, i) => (
        <At key={id} x={COLUMNS[i]! * width}>
          {isBackup && <Crown y={0.25 * height} size={30 * zoom} />}
          <Good index={i} y={0.42 * height} size={70 * zoom} isFaded={state === "aborted"} />
          <Emblem
            name={lock ? "locked" : "unlocked"}
            x={38 * zoom}
            y={0.49 * height}
            size={28 * zoom}
          />
          <Text y={0.61 * height} text={`${id}’s log`} size={size} />
          <Chip
            y={0.7 * height}
            text={record ?? "empty"}
            hue={state === "abortable" ? "blue" : hueOfWord(state)}
            look="solid"
            size={size}
          />
        </At>
      ))}
      <At y={road} scale={zoom}>
        <Link
          a="p2"
          b="p3"
          from={[(0.5 * width) / zoom, 0]}
          to={[(0.88 * width) / zoom, 0]}
          messages={messages.filter(({ label }) => label !== "got it" && label !== "done")}
        />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `The hall is cut off. ${facts.shops.map(({ id, record }) => `${id}’s log: ${record ?? "empty"}.`).join(" ")}`,
  Picture,
} satisfies Drawing<States>;
