/**
 * Picks a range to move from the busiest shard to the least busy one, so that their loads become as even as
 * possible.
 */
import type { NodeId } from "#sdk";
import type { Hits } from "./messages.ts";
import { SLOTS, type Range, type RangeMap } from "./ranges.ts";

/** A shard is hot above this multiple of the mean load. */
export const HOT = 1.5;
/** The lowest mean number of reads per shard at which a difference is more than noise. */
const ENOUGH_READS = 50;

/** A hot shard. Loads are reads since the last poll. */
export interface HotSpot {
  readonly shard: NodeId;
  readonly load: number;
  readonly mean: number;
  /** The load of its most popular key. */
  readonly peak: number;
  /** The range that it should give up, with its new owner, or null if no move helps. */
  readonly relief: Range | null;
}

export const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);

/** Returns the busiest shard that reported, if it's hot. Each read counts for its slot's current owner. */
export function hotSpot(
  map: RangeMap,
  reports: Readonly<Record<NodeId, Hits>>,
  maySplit: boolean,
): HotSpot | null {
  const hits = Array<number>(SLOTS).fill(0);
  for (const batch of Object.values(reports).flat()) for (const slot of batch) hits[slot]!++;
  const hitsIn = ({ low, high }: Range) => hits.slice(low, high + 1);
  const rangesOf = (shard: NodeId) => map.filter(({ owner }) => owner === shard);
  const loads = Object.keys(reports)
    .map((shard) => ({ shard, load: sum(rangesOf(shard).map(hitsIn).map(sum)) }))
    .toSorted((a, b) => a.load - b.load);
  const [idlest, busiest] = [loads[0], loads.at(-1)];
  const mean = sum(loads.map(({ load }) => load)) / loads.length;
  if (!idlest || !busiest || mean < ENOUGH_READS || busiest.load <= HOT * mean) return null;

  let best = { gain: 0, relief: null as Range | null };
  const consider = (low: number, high: number, load: number) => {
    // The gain is how far the higher of the two loads would fall.
    const gain = Math.min(load, busiest.load - idlest.load - load);
    if (gain > best.gain) best = { gain, relief: { low, high, owner: idlest.shard } };
  };
  for (const range of rangesOf(busiest.shard)) {
    const whole = sum(hitsIn(range));
    consider(range.low, range.high, whole);
    if (!maySplit) continue;
    for (let cut = range.low, below = 0; cut < range.high; cut++) {
      below += hits[cut]!;
      consider(cut + 1, range.high, whole - below);
      consider(range.low, cut, below);
    }
  }
  const peak = Math.max(...rangesOf(busiest.shard).flatMap(hitsIn));
  return { ...busiest, mean, peak, relief: best.relief };
}
