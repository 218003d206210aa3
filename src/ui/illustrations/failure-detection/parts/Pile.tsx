/** A pile of past gaps between heartbeats, sorted by length. */
import { color, Explained, SURFACE } from "../../kit/index.ts";

/** The longest gap on the axis, and the width of one stack of bricks, in µs. */
export const [LONGEST, BIN] = [3.6e6, 0.1e6];

interface PileProps {
  readonly gaps: readonly number[];
  readonly xOf: (gap: number) => number;
  readonly ground: number;
  /** How high the tallest stack can get. */
  readonly room: number;
  /** Gaps that are longer than this are drawn as false alarms. */
  readonly timeout?: number;
}

export function Pile({ gaps, xOf, ground, room, timeout = Infinity }: PileProps) {
  const bins = gaps.map((gap) => Math.round(gap / BIN));
  const below = bins.map((bin, i) => bins.slice(0, i).filter((other) => other === bin).length);
  const brick = xOf(BIN) - xOf(0);
  const rise = Math.min(0.85 * brick, room / Math.max(1, ...below));
  return bins.map((bin, i) => {
    const isAlarm = gaps[i]! > timeout;
    return (
      <Explained
        key={i}
        as={
          isAlarm
            ? "False alarm: a gap that’s longer than the timeout"
            : "Past gap: the time between two heartbeats, stacked by length"
        }
        forChild={!isAlarm && "Block: one quiet time between two knocks"}
      >
        <rect
          x={xOf(bin * BIN) - brick / 2}
          y={ground - (below[i]! + 1) * rise}
          width={brick}
          height={rise}
          rx={2}
          strokeWidth={Math.min(1, rise / 4)}
          style={{ fill: color(isAlarm ? "bad" : "purple"), stroke: SURFACE }}
        />
      </Explained>
    );
  });
}
