/** The curve W = S / (1 − ρ), and the average line at one server for the load that the learner picks. */
import type { Load } from "../../../protocols/load-balancing/pictures.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  ExampleTag,
  Explained,
  Handle,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Server } from "./parts/Checkout.tsx";

/** The loads that are marked. */
const MARKED = [0.5, 0.8, 0.9];
/** The highest load that the curve reaches, in percent. */
const END = 91;

const rounded = (value: number) => Number(value.toFixed(1));

function Picture({ facts: { work, load: asked }, width, height }: PictureProps<Load>) {
  const load = Math.min(asked, END / 100);
  const isWide = width > 500;
  const [floor, unit] = [height - 52, (height - 66) / 11.2];
  const xOf = (share: number) => 28 + share * (width - 62);
  const pointAt = (share: number): Point => [xOf(share), floor - unit / (1 - share)];
  const curveTo = (percent: number) =>
    Array.from({ length: percent + 1 }, (_, i) => pointAt(i / 100)).join(" ");
  const [size, person] = isWide ? [17, 62] : [13, 34];
  const card = { x: 14, y: 14, width: 0.64 * width, height: (isWide ? 0.38 : 0.33) * height };
  const crowd = rounded(load / (1 - load));
  const step = (card.width - 1.9 * person) / 9;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <polygon
        points={`${xOf(0)},${floor} ${curveTo(Math.round(100 * load))} ${xOf(load)},${floor}`}
        style={{ fill: tint("blue", 0.25) }}
      />
      <Explained as="Spare capacity: 1 − ρ, the part that drains a queue">
        <rect
          x={xOf(load)}
          y={floor - 0.8 * unit}
          width={xOf(1) - xOf(load)}
          height={0.8 * unit}
          style={{ fill: tint("good", 0.45) }}
        />
      </Explained>
      {isWide && <Text x={xOf((1 + load) / 2)} y={floor - 0.45 * unit} text="spare" />}
      <rect
        x={12}
        y={floor}
        width={width - 24}
        height={9}
        rx={3}
        strokeWidth={1.6}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      <path
        d={`M${xOf(1)} 14 V${floor}`}
        strokeWidth={2.5}
        strokeDasharray="6 6"
        style={{ stroke: color("bad") }}
      />
      <polyline
        points={curveTo(END)}
        strokeWidth={5}
        style={{ fill: "none", stroke: color("blue") }}
      />
      {[0, ...MARKED, 1].map((share) => (
        <Text
          key={share}
          x={xOf(share) + (share > 0.5 && !isWide ? 70 * (share - 0.9) : 0)}
          y={floor + 30}
          text={`${100 * share}%`}
          size={isWide ? 16 : 13}
        />
      ))}
      <Text x={xOf(0.25)} y={floor + 30} text="Load (ρ)" size={size} />
      {MARKED.map((share) => (
        <At key={share} x={xOf(share)} y={pointAt(share)[1]}>
          <circle r={6} style={{ fill: color("blue") }} />
          <Chip
            x={-10}
            y={-18}
            anchor="end"
            text={`${rounded(work / (1 - share))} s`}
            size={size}
            hue="blue"
          />
        </At>
      ))}
      <Panel {...card} />
      <At x={card.x + card.width / 2} y={card.y}>
        <Text
          y={0.16 * card.height}
          text={`At ${Math.round(100 * load)}% load, W = ${rounded(work / (1 - load))} s`}
          size={1.3 * size}
          hue="blue"
        />
        <Text
          y={0.86 * card.height}
          text={`Average line: ${crowd} customer${crowd === 1 ? "" : "s"}`}
          size={size}
        />
      </At>
      <At x={card.x + card.width - 0.8 * person} y={card.y + 0.52 * card.height}>
        <Server id="s1" size={person} isHidden={false} isSwamped={crowd > 7} />
        {Array.from({ length: Math.min(9, Math.round(crowd)) }, (_, i) => (
          <Person
            key={i}
            look={i}
            x={-person - i * step}
            size={0.9 * person}
            mood={i > 4 ? "sad" : i > 0 ? "worried" : "happy"}
          />
        ))}
      </At>
      <Handle setting="set load" at={(share) => [xOf(share), floor + 4]} isBare />
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { work } }) =>
    `A request spends ${2 * work} s at a server at 50% load, and ${10 * work} s at 90%.`,
  Picture,
} satisfies Drawing<Load>;
