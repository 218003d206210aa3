/** The depot's room, its counters, and its parcels. */
import type { ReactNode } from "react";
import type { Counter } from "../../../../protocols/sharding/depot.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Head,
  hueOf,
  SCENERY,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Hue,
  type Mood,
} from "../../kit/index.ts";

export const hueOfShard = (id: string): Hue => hueOf(id.slice(1));

/** Draws the wall, and the floor below `floor`. */
export function Room({
  width,
  height,
  floor,
}: {
  readonly width: number;
  readonly height: number;
  readonly floor: number;
}) {
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      <path
        d={`M0 ${floor} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
        style={{ fill: SCENERY.sand }}
      />
    </>
  );
}

/** Draws a striped awning that hangs from its origin. */
export function Awning({
  width,
  height,
  hue,
}: {
  readonly width: number;
  readonly height: number;
  readonly hue: Hue;
}) {
  const stripes = width > 60 ? 7 : 3;
  const step = width / stripes;
  return Array.from({ length: stripes }, (_, i) => (
    <path
      key={i}
      d={`M${i * step - width / 2} 0 h${step} v${0.7 * height} a${step / 2} ${0.3 * height} 0 0 1 ${-step} 0 Z`}
      style={{ fill: tint(hue, i % 2 ? 0.2 : 0.75), stroke: color(hue) }}
    />
  ));
}

interface BoothProps {
  readonly id: string;
  /** The middle of the top edge. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** Overrides the name on the awning. */
  readonly name?: string;
  /** Puts a clerk with this mood beside the name. */
  readonly mood?: Mood;
  /** Drawn from just below the awning. */
  readonly children?: ReactNode;
}

/** Draws a shard as a counter with an awning in its color. */
export function Booth({ id, x, y, width, height, name = id, mood, children }: BoothProps) {
  const { you } = useEnvironment();
  const hue = hueOfShard(id);
  const isRoomy = width > 120;
  return (
    <At x={x} y={y}>
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <rect
          x={3 - width / 2}
          y={8}
          width={width - 6}
          height={height - 10}
          style={{ fill: tint(hue, 0.08) }}
        />
        <rect
          x={-width / 2}
          y={height - 9}
          width={width}
          height={9}
          rx={3}
          style={{ fill: SCENERY.wood }}
        />
      </g>
      <Awning width={width} height={26} hue={hue} />
      <Chip
        y={10}
        text={you === id ? `${name} (you)` : name}
        hue={hue}
        look="solid"
        size={isRoomy ? 17 : 14}
        width={28}
      />
      {mood && (width >= 150 || you !== id) && (
        <Head
          id={id}
          look={Number(id.slice(1))}
          mood={mood}
          x={(isRoomy ? 22 : 10) - width / 2}
          y={isRoomy ? 12 : 8}
          size={isRoomy ? 38 : 22}
        />
      )}
      <At y={28}>{children}</At>
    </At>
  );
}

/** Lists a shard's ranges. A fenced range is behind a barrier, and a copy is dashed. */
export function Ranges({
  counter,
  size,
  step,
}: {
  readonly counter: Counter;
  readonly size: number;
  readonly step: number;
}) {
  return counter.ranges.map(({ text, standing }, i) => (
    <At key={text} y={step * (i + 0.5)}>
      {standing === "fenced" &&
        [-1, 1].map((side) => (
          <Emblem key={side} name="construction" x={side * 3.7 * size} size={1.7 * size} />
        ))}
      <Chip
        text={text}
        size={size}
        hue={standing === "fenced" ? "gray" : hueOfShard(counter.id)}
        look={({ served: "soft", fenced: "gone", copy: "open" } as const)[standing]}
      />
    </At>
  ));
}

interface ParcelProps {
  readonly text?: string;
  readonly width: number;
  readonly height: number;
  readonly size?: number;
  /** Replaces the cardboard's color. */
  readonly hue?: Hue | undefined;
  readonly isDashed?: boolean;
}

/** Draws a taped cardboard box with a label, centered on the origin. */
export function Parcel({ text, width, height, size = 14, hue, isDashed }: ParcelProps) {
  return (
    <>
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={3}
        strokeWidth={1.6}
        strokeDasharray={isDashed ? "4 3" : undefined}
        style={{ fill: isDashed ? SURFACE : hue ? tint(hue, 0.35) : SCENERY.wood, stroke: EDGE }}
      />
      <rect
        x={-5}
        y={1 - height / 2}
        width={10}
        height={height / 6}
        style={{ fill: SCENERY.paper }}
      />
      {text && <Text y={1} text={text} size={size} />}
    </>
  );
}

/** The keys that one small parcel stands for, and the most parcels that a counter holds. */
const [KEYS_PER_PARCEL, MAX_STOCK] = [25, 20];

/** Piles up a shard's keys in the two bottom corners of its counter. The origin is the middle of the shelf. */
export function Stock({ counter, width }: { readonly counter: Counter; readonly width: number }) {
  const step = width / 10;
  const count = Math.min(MAX_STOCK, Math.round(counter.size / KEYS_PER_PARCEL));
  return Array.from({ length: count }, (_, i) => (
    <At key={i} x={step * [-4, 4, -3, 3][i % 4]!} y={-0.9 * step * (Math.floor(i / 4) + 0.5)}>
      <Parcel width={step} height={0.9 * step} />
    </At>
  ));
}
