/** Draws the fastest and the slowest clock as rulers on either side of real time, to show how long a lease can be. */
import type { Margin } from "../../../lessons/raft-reads/illustrations.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  EDGE,
  Emblem,
  Machine,
  SCENERY,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";

const seconds = (micros: number) => `${Number((micros / 1e6).toFixed(1))} s`;
const percent = (speed: number) => `${Math.round(100 * speed)}%`;

const OWNERS = [
  { row: 0, id: "n2", hue: "blue", says: "Time’s up.\nI can vote!" },
  { row: 2, id: "n1", hue: "orange", says: "My lease must\nend by now.", isLeader: true },
] as const;

interface RulerProps {
  readonly title: string;
  readonly emblem: string;
  readonly speed: number;
  /** The bar's length on this clock, and its label. */
  readonly length: number;
  readonly label: string;
  readonly hue: Hue;
  /** The width of one real second, and of the whole ruler. */
  readonly unit: number;
  readonly width: number;
  readonly thickness: number;
}

/** Draws a clock's own seconds, which are farther apart the slower it runs. */
function Ruler({ title, emblem, speed, length, label, hue, unit, width, thickness }: RulerProps) {
  const second = unit / speed;
  const end = Math.min(width, (second * length) / 1e6);
  return (
    <>
      <Emblem name={emblem} x={0.4 * thickness} y={-0.42 * thickness} size={0.75 * thickness} />
      <Text
        x={0.9 * thickness}
        y={-0.36 * thickness}
        anchor="start"
        text={title}
        size={thickness > 40 ? 17 : 13}
      />
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <rect width={width} height={thickness} rx={4} style={{ fill: SURFACE }} />
        <rect width={end} height={thickness} rx={4} style={{ fill: tint(hue, 0.4) }} />
      </g>
      <Text x={end / 2} y={0.42 * thickness} text={label} size={thickness > 40 ? 20 : 14} />
      {Array.from({ length: Math.floor((width + 1) / second) + 1 }, (_, i) => (
        <At key={i} x={i * second} y={thickness}>
          <path d="M0 -9 v13" strokeWidth={2} style={{ stroke: EDGE }} />
          <Text y={14} text={String(i)} />
        </At>
      ))}
    </>
  );
}

interface OwnerProps {
  readonly id: string;
  readonly hue: Hue;
  readonly says: string;
  readonly isLeader?: boolean;
}

/** Draws the server that reads a clock, and what it concludes when its time is up. */
function Owner({ says, ...machine }: OwnerProps) {
  return (
    <>
      <Machine {...machine} width={66} height={72} isDown={false}>
        <Emblem name="stopwatch" size={38} />
      </Machine>
      <Bubble x={-38} side="left" text={says} hue={machine.hue} size={16} />
    </>
  );
}

function Picture({
  facts: { promise, lease, slowest, fastest },
  width,
  height,
}: PictureProps<Margin>) {
  const left = 0.05 * width;
  const isWide = width > 500;
  const end = (isWide ? 0.66 : 0.69) * width;
  const ruler = {
    width: end - left,
    unit: ((end - left) * fastest * 1e6) / promise,
    thickness: 0.11 * height,
  };
  const real = promise / fastest;
  const rows = [
    {
      title: `fast follower: ${percent(fastest)} speed`,
      emblem: "high-voltage",
      speed: fastest,
      length: promise,
      label: `promise: ${seconds(promise)}`,
      hue: "blue",
    },
    {
      title: "real time",
      emblem: "stopwatch",
      speed: 1,
      length: real,
      label: `really lasts ${seconds(real)}`,
      hue: "gray",
    },
    {
      title: `slow leader: ${percent(slowest)} speed`,
      emblem: "snail",
      speed: slowest,
      length: lease,
      label: `lease: ${seconds(lease)}`,
      hue: "orange",
    },
  ] as const;
  const yOf = (row: number) => (0.14 + 0.31 * row) * height;
  const size = isWide ? 19 : 13;
  return (
    <>
      <rect width={width} height={height} rx={10} style={{ fill: SCENERY.wall }} />
      <rect x={end} width={width - end} height={height} style={{ fill: tint("purple", 0.16) }} />
      <Text
        x={(end + width) / 2}
        y={yOf(1) + ruler.thickness / 2}
        text={"a new leader\nis possible"}
        hue="purple"
        size={size}
      />
      {rows.map((row, i) => (
        <At key={row.hue} x={left} y={yOf(i)}>
          <Ruler {...ruler} {...row} />
        </At>
      ))}
      {OWNERS.map(({ row, ...owner }) => (
        <At
          key={row}
          x={isWide ? width - 58 : (end + width) / 2}
          y={yOf(row) + ruler.thickness / 2}
        >
          {isWide ? <Owner {...owner} /> : <Chip text={owner.says} hue={owner.hue} size={13} />}
        </At>
      ))}
      {[`÷ ${fastest.toFixed(1)}`, `× ${slowest.toFixed(1)}`].map((step, i) => (
        <At key={step} x={end} y={yOf(i + 1)}>
          <Arrow from={[0, 25 - 0.2 * height]} to={[0, -3]} hue="ink" width={size / 5} />
          <Chip
            x={14}
            y={-0.07 * height}
            anchor="start"
            text={step}
            hue="ink"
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
  describe: ({ facts: { promise, lease, slowest, fastest } }) =>
    `On the fastest clock, a promise ends after ${seconds(promise / fastest)}. On the slowest, a lease of ${seconds(lease)} ends after ${seconds(lease / slowest)}.`,
  Picture,
} satisfies Drawing<Margin>;
