/** Where 3f + 1 comes from: the four groups of banks in two quorums. The run doesn't simulate this. */
import {
  At,
  Chip,
  color,
  ExampleTag,
  hueOf,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building } from "./parts/Building.tsx";

const GROUPS = [
  { x: -132, count: "f", role: "Oslo\nonly", hue: hueOf("Oslo") },
  { x: -44, count: "f", role: "lying,\nsign both", hue: "bad" },
  { x: 44, count: "1", role: "honest,\nsigns one", hue: "ink" },
  { x: 132, count: "f", role: "Rome\nonly", hue: hueOf("Rome") },
] as const;
const QUORUMS = [
  { city: "Oslo", x: -176, y: -100, labelY: -100 },
  { city: "Rome", x: -88, y: -78, labelY: 98 },
] as const;

function Headcount() {
  return (
    <>
      {QUORUMS.map(({ city, x, y, labelY }) => (
        <g key={city}>
          <rect
            x={x}
            y={y}
            width={264}
            height={176}
            rx={18}
            strokeWidth={2.5}
            fillOpacity={0.1}
            style={{ fill: color(hueOf(city)), stroke: color(hueOf(city)) }}
          />
          <Chip
            x={x + 132}
            y={labelY}
            text={`${city}’s quorum: 2f + 1`}
            hue={hueOf(city)}
            look="solid"
            size={13}
          />
        </g>
      ))}
      {GROUPS.map(({ x, count, role, hue }) => (
        <At key={role} x={x}>
          <At y={-40}>
            <Building width={56} height={32} roof={24} hasHorns={hue === "bad"} columns={4} />
          </At>
          <Text y={16} text={count} hue={hue} size={24} />
          <Text y={52} text={role} hue={hue} size={13} />
        </At>
      ))}
      <Text y={127} text="f + f + 1 + f = 3f + 1" size={18} />
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <At x={width / 2} y={0.46 * height} scale={width > 500 ? 1.65 : 1}>
        <Headcount />
      </At>
      <ExampleTag x={width - 10} y={20} anchor="end" size={13} />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Each of two quorums leaves out f banks. They share f liars and one honest bank, which makes 3f + 1.",
  Picture,
} satisfies Drawing<null>;
