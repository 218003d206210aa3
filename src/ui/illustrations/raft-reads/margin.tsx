/** Draws the fastest and the slowest clock as two rulers over real time, to show how long a lease can be. */
import type { Margin } from "../../../lessons/raft-reads/illustrations.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";

const seconds = (micros: number) => `${Number((micros / 1e6).toFixed(1))} s`;
const percent = (speed: number) => `${Math.round(100 * speed)}%`;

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
        <rect width={width} height={thickness} rx={4} style={{ fill: SCENERY.sand }} />
        <rect width={end} height={thickness} rx={4} style={{ fill: tint(hue, 0.4) }} />
      </g>
      <Text x={end / 2} y={0.42 * thickness} text={label} size={thickness > 40 ? 20 : 14} />
      {Array.from({ length: Math.floor(width / second) + 1 }, (_, i) => (
        <At key={i} x={i * second} y={thickness}>
          <path d="M0 -9 v13" strokeWidth={2} style={{ stroke: EDGE }} />
          <Text y={14} text={String(i)} />
        </At>
      ))}
    </>
  );
}

function Picture({
  facts: { promise, lease, slowest, fastest },
  width,
  height,
}: PictureProps<Margin>) {
  const left = 0.05 * width;
  const ruler = {
    width: 0.9 * width,
    unit: (0.9 * width * 1e6) / (1.08 * promise),
    thickness: 0.12 * height,
  };
  const end = left + (ruler.unit * promise) / fastest / 1e6;
  return (
    <>
      <rect width={width} height={height} rx={10} style={{ fill: SCENERY.wall }} />
      <At x={left} y={0.17 * height}>
        <Ruler
          {...ruler}
          title={`follower’s clock: ${percent(fastest)}`}
          emblem="high-voltage"
          speed={fastest}
          length={promise}
          label={`promise: ${seconds(promise)}`}
          hue="blue"
        />
      </At>
      <At x={left} y={0.55 * height}>
        <Ruler
          {...ruler}
          title={`leader’s clock: ${percent(slowest)}`}
          emblem="snail"
          speed={slowest}
          length={lease}
          label={`lease: ${seconds(lease)}`}
          hue="orange"
        />
      </At>
      <path
        d={`M${end} ${0.37 * height} V${0.85 * height} M${end} ${0.1 * height} V${0.29 * height}`}
        strokeWidth={3}
        strokeDasharray="7 6"
        style={{ stroke: color("ink") }}
      />
      <Chip
        x={end}
        y={0.88 * height}
        text={`votes start after\n${seconds(promise / fastest)} of real time`}
        hue="ink"
        look="solid"
        size={width > 500 ? 17 : 13}
      />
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
