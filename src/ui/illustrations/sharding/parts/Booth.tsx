/** The depot's room, its counters, and its index cards. */
import type { ReactNode } from "react";
import type { Counter } from "../../../../protocols/sharding/depot.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  Head,
  hueOf,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Hue,
  type Mood,
} from "../../kit/index.ts";

export const hueOfShard = (id: string): Hue => hueOf(id.slice(1));

/** Returns the look of the nth unnamed person, which is never Alice's. */
export const extraLook = (n: number): number => 1 + (n % 7);

export type Outcome = "good" | "bad";

/** Draws the wall, and the floor below `floor`. An outcome colors the whole floor. */
export function Room({
  width,
  height,
  floor,
  outcome,
}: {
  readonly width: number;
  readonly height: number;
  readonly floor: number;
  readonly outcome?: Outcome | undefined;
}) {
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <path
        d={`M0 ${floor} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
        style={{ fill: outcome ? tint(outcome, 0.22) : SCENERY.sand }}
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
  /** Puts a clerk with this mood behind the counter, or beside the name if the booth is small. */
  readonly mood?: Mood | undefined;
  /** Whether a small booth has room for its clerk in the lower left corner. */
  readonly hasFreeCorner?: boolean;
  /** Drawn from just below the awning. */
  readonly children?: ReactNode;
}

/** Draws a shard as a counter with an awning in its color. */
export function Booth({
  id,
  x,
  y,
  width,
  height,
  name,
  mood,
  hasFreeCorner,
  children,
}: BoothProps) {
  const { you, isForChild } = useEnvironment();
  const hue = hueOfShard(id);
  const isRoomy = width > 120;
  const isLarge = width >= 150 && height >= 100;
  const hasDesk = isLarge || hasFreeCorner;
  const label = name ?? (width >= 150 && !isForChild && (hasDesk || !mood) ? `Shard ${id}` : id);
  const clerk = { id, look: Number(id.slice(1)), mood };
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
      </g>
      {mood && hasDesk && (
        <Person
          {...clerk}
          x={(isLarge ? 25 : 18) - width / 2}
          y={height - (isLarge ? 33 : 22)}
          size={isLarge ? 54 : 32}
          shirt={hue}
        />
      )}
      <g strokeWidth={2} style={{ stroke: EDGE }}>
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
        text={you === id ? `${label} (you)` : label}
        hue={hue}
        look="solid"
        size={isRoomy ? 17 : 14}
        width={28}
      />
      {/* A phone's awning is too narrow for a face, unless it belongs to a child's named clerk. */}
      {mood && !hasDesk && (isRoomy || isForChild) && (width >= 150 || you !== id) && (
        <Head
          {...clerk}
          x={(isRoomy ? 22 : 10) - width / 2}
          y={isRoomy ? 12 : 8}
          size={isRoomy ? 38 : 22}
        />
      )}
      <At y={28}>{children}</At>
    </At>
  );
}

/** The legend's entries for a range in each standing, for students and then for children. */
const MEANINGS = {
  served: [
    "Range: the part of the table that this shard owns",
    "Numbers: the cards in this clerk’s booth",
  ],
  fenced: [
    "Fenced range: this shard has stopped serving it",
    "Roadblock: this clerk stopped using these cards",
  ],
  copy: ["Copy: stored here, but not served yet", "Copies: cards that aren’t in use yet"],
} as const;

/** Returns whether a range, such as “250–499,” is beside the point in a picture about one key. */
export function isAside(range: string, focus: number | undefined): boolean {
  const [low = 0, high = low] = range.split("–").map(Number);
  return focus !== undefined && (focus < low || focus > high);
}

/** Lists a shard's ranges. A fenced range is behind a barrier, and a copy is dashed. */
export function Ranges({
  counter,
  size,
  step,
  focus,
}: {
  readonly focus?: number | undefined;
  readonly counter: Counter;
  readonly size: number;
  readonly step: number;
}) {
  return counter.ranges.map(({ text, standing }, i) =>
    isAside(text, focus) ? (
      <Text key={text} y={step * (i + 0.5)} text={text} size={13} weight={400} hue="gray" />
    ) : (
      <Explained key={text} as={MEANINGS[standing][0]} forChild={MEANINGS[standing][1]}>
        <At y={step * (i + 0.5)}>
          {standing === "fenced" &&
            (focus === undefined ? [1] : [-1, 1]).map((side) => (
              <Emblem key={side} name="construction" x={side * 3.7 * size} size={1.7 * size} />
            ))}
          <Chip
            text={text}
            width={4.9 * size}
            size={size}
            hue={standing === "fenced" ? "gray" : hueOfShard(counter.id)}
            look={({ served: "soft", fenced: "gone", copy: "open" } as const)[standing]}
          />
        </At>
      </Explained>
    ),
  );
}

interface CardProps {
  readonly text?: string;
  readonly width: number;
  readonly height: number;
  readonly size?: number;
  /** Replaces the paper's color. */
  readonly hue?: Hue | undefined;
  readonly isDashed?: boolean;
}

/** Draws a row of the table as an index card with a ruled top, centered on the origin. */
export function Card({ text, width, height, size = 14, hue, isDashed }: CardProps) {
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
        style={{ fill: isDashed ? SURFACE : hue ? tint(hue, 0.35) : SCENERY.paper, stroke: EDGE }}
      />
      <path
        d={`M${2 - width / 2} ${0.15 * height - height / 2} h${width - 4}`}
        strokeWidth={2}
        style={{ stroke: hue ? color(hue) : SCENERY.water }}
      />
      {text && <Text y={2} text={text} size={size} />}
    </>
  );
}

/** The keys that one layer of a pile stands for, and the most layers that a counter holds. */
const [KEYS_PER_LAYER, MAX_LAYERS] = [25, 20];

/** Piles up a shard's other cards at the right end of its counter. The origin is the middle of the shelf. */
export function Stock({ counter, width }: { readonly counter: Counter; readonly width: number }) {
  const [card, layer] = width > 150 ? [30, 3.6] : [18, 2.4];
  const count = Math.min(MAX_LAYERS, Math.round(counter.size / KEYS_PER_LAYER));
  return Array.from({ length: count }, (_, i) => (
    <path
      key={i}
      d={`M${width / 2 - card - 13 + [0, 2, -1, 1][i % 4]!} ${-layer * i - 1} h${card} l5 ${-2.5 * layer} h${-card} Z`}
      strokeWidth={1}
      style={{ fill: SCENERY.paper, stroke: EDGE }}
    />
  ));
}
