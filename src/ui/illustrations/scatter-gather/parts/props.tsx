/** The library's room, and the bookcases that stand for leaves. */
import type { Library, Shelf, Wait } from "../../../../protocols/scatter-gather/library.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Head,
  hueOf,
  Mark,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";

/** Returns the color of a shard's books, which its messages and its bar share. */
export const shardHue = (shard: number): Hue => hueOf(String(shard));

/** A response that takes longer than this many simulated µs marks its leaf as a straggler. */
export const LATE = 1_000_000;

/** The final challenge's root has this many simulated µs to gather every shard while a leaf is stalled. */
export const GOAL = 1_100_000;

/** Returns whether a shard was still missing at the time when the root hedged. */
export const wasHedged = (wait: Wait | undefined, hedged: number | null): boolean =>
  wait !== undefined && hedged !== null && (wait.answered ?? Infinity) > hedged;

/** Returns whether a shard was hedged even though its first replica responded first and in good time. */
export const wasHedgedNeedlessly = (wait: Wait, { began, hedged }: Library): boolean =>
  wasHedged(wait, hedged) &&
  wait.original !== null &&
  wait.original === wait.answered &&
  wait.original - (began ?? 0) <= LATE;

/** The client complains after this many simulated µs, which is a late response plus her own round trip. */
export const LONG_WAIT = LATE + 200_000;

export const seconds = (time: number): string => `${Number((time / 1e6).toFixed(2))} s`;

export function Room({ width, height }: { readonly width: number; readonly height: number }) {
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <path
        d={`M0 ${height - 30} H${width} v18 q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
        style={{ fill: SCENERY.sand }}
      />
    </>
  );
}

interface BookcaseProps {
  readonly leaf: Shelf;
  /** Whether its response to this search was late. */
  readonly wasSlow: boolean;
  /** Whether its lower shelf shows its spare copy, rather than more of its own shard. */
  readonly hasSpare: boolean;
  /** Whether the root has asked for its spare copy. */
  readonly isSpareAsked: boolean;
  /** The label for its round trip, if that matters. */
  readonly trip: string | null;
  readonly width: number;
  readonly height: number;
  /** Hides whether the leaf is slow or down, which the root can't see. */
  readonly isHidden: boolean;
}

const SPINES = [0.8, 0.66, 0.86, 0.72, 0.8, 0.62, 0.84, 0.7];

/** Draws a leaf below the origin, with a shelf for each of its shards. */
export function Bookcase({
  leaf: { id, shards, isSlow },
  wasSlow,
  hasSpare,
  isSpareAsked,
  trip,
  width,
  height,
  isHidden,
}: BookcaseProps) {
  const { nodeOf, isForChild, isLab } = useEnvironment();
  const isDown = !isHidden && nodeOf(id)?.status === "crashed";
  const isPaused = nodeOf(id)?.status === "paused";
  const isAsleep = (isSlow || isPaused) && !isHidden;
  const [left, shelf, spine] = [-width / 2, (height - 28) / 2, (width - 14) / SPINES.length];
  const isRoomy = width > 100;
  const delay = isPaused ? (isLab ? "paused" : "stalled") : isRoomy ? `${id} is slow` : "slow";
  return (
    <Clickable
      subject={{ type: "node", id }}
      x={left - 4}
      y={-4}
      width={width + 8}
      height={height + 8}
    >
      <At opacity={isDown ? 0.55 : 1}>
        <rect
          x={left}
          width={width}
          height={height}
          rx={6}
          strokeWidth={2}
          style={{ fill: SCENERY.wood, stroke: EDGE }}
        />
        {(hasSpare ? shards : [shards[0]!, shards[0]!]).map((shard, row) => (
          <At key={row} x={left + 7} y={24 + (row + 1) * shelf - 3}>
            <rect
              x={-2}
              y={3 - shelf}
              width={width - 10}
              height={shelf - 3}
              strokeWidth={3}
              style={
                row && isSpareAsked
                  ? { fill: SCENERY.sun, stroke: color("warning") }
                  : { fill: SCENERY.paper }
              }
            />
            {/* On a phone, the label would hide all but the edges of the books. */}
            {(isRoomy || (!hasSpare && row > 0)) &&
              SPINES.map((tall, i) => (
                <rect
                  key={i}
                  x={i * spine}
                  y={-tall * shelf}
                  width={spine - 1.5}
                  height={tall * shelf}
                  rx={1.5}
                  style={{
                    fill:
                      row && hasSpare && !isSpareAsked
                        ? tint(shardHue(shard), 0.4)
                        : color(shardHue(shard)),
                  }}
                />
              ))}
            {(hasSpare || row === 0) && (
              <Chip
                x={width / 2 - 7}
                y={isRoomy ? -20 : -14}
                text={`${row && !isForChild ? "Spare" : "Shard"} ${shard}`}
                size={13}
                hue={shardHue(shard)}
                look={isRoomy || (row && !isSpareAsked) ? "soft" : "solid"}
              />
            )}
          </At>
        ))}
      </At>
      <Text x={isForChild ? 10 : 0} y={13} text={id} size={isRoomy ? 16 : 13} />
      {isForChild && !isDown && (
        <Head
          id={id}
          x={left + 14}
          y={6}
          size={isRoomy ? 36 : 24}
          mood={isAsleep ? "asleep" : "happy"}
        />
      )}
      {isAsleep && (
        <Emblem name="zzz" x={-left - 10} y={isRoomy ? -2 : -7} size={isRoomy ? 44 : 28} />
      )}
      {isAsleep && (
        <Chip
          y={height + 2}
          text={isForChild ? "napping" : delay}
          hue="bad"
          look="solid"
          size={13}
        />
      )}
      {wasSlow && !isAsleep && !isDown && (
        <Chip y={height + 2} text={isRoomy ? `${id} was slow` : "was slow"} hue="bad" size={13} />
      )}
      {trip && !wasSlow && !isAsleep && !isDown && <Chip y={height + 2} text={trip} size={13} />}
      {isHidden && <Mark kind="unknown" x={-left - 8} y={6} size={isRoomy ? 28 : 20} />}
      {isDown && (
        <Mark
          kind="cross"
          x={isForChild ? left + 12 : -left - 8}
          y={isRoomy || isForChild ? 6 : 0}
          size={isRoomy ? 34 : 22}
        />
      )}
    </Clickable>
  );
}

/** Draws one of many leaves as a tiny bookcase, centered on the origin. */
export function SmallBookcase({ size, hue }: { readonly size: number; readonly hue: Hue }) {
  return (
    <At scale={size / 24}>
      <rect
        x={-11}
        y={-13}
        width={22}
        height={26}
        rx={2}
        strokeWidth={1.2}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      <path
        d="M-6 -2 v-8 M0 -2 v-6 M6 -2 v-8 M-6 10 v-7 M0 10 v-9 M6 10 v-7"
        strokeWidth={4.8}
        strokeLinecap="butt"
        style={{ stroke: color(hue) }}
      />
    </At>
  );
}
