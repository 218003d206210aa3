/** Maps keys to shards. Each key has a slot, slots form ranges, and a map assigns each range to one shard. */
import type { NodeId, Settings } from "#sdk";

/** Keys and slots are the integers from 0 to 999. */
export const SLOTS = 1_000;

/** The slots from `low` to `high`, both included. */
export interface Range {
  readonly low: number;
  readonly high: number;
  readonly owner: NodeId;
}

/** Sorted ranges that do not overlap. Only a complete map covers all slots. */
export type RangeMap = readonly Range[];

/**
 * Returns the key itself, or its multiplicative hash. 617 and 1,000 are coprime, so each slot has exactly one key.
 */
export function slotOf(key: number | string, { parameters }: Pick<Settings, "parameters">): number {
  return parameters["placement"] === "hash" ? (Number(key) * 617) % SLOTS : Number(key);
}

export const contains = ({ low, high }: Range, slot: number) => slot <= high && low <= slot;
export const rangeAt = (map: RangeMap, slot: number) => map.find((range) => contains(range, slot));
export const formatRange = ({ low, high }: Range) => (low === high ? `${low}` : `${low}–${high}`);

/** Gives each shard one range. The ranges’ widths differ by at most one slot. */
export function evenMap(shards: readonly NodeId[]): RangeMap {
  const start = (i: number) => Math.floor((i * SLOTS) / shards.length);
  return shards.map((owner, i) => ({ low: start(i), high: start(i + 1) - 1, owner }));
}

/** Returns the map without the slots of `cut`. */
export function without(map: RangeMap, cut: Range): RangeMap {
  return map
    .flatMap((range) => [
      { ...range, high: Math.min(range.high, cut.low - 1) },
      { ...range, low: Math.max(range.low, cut.high + 1) },
    ])
    .filter(({ low, high }) => low <= high);
}

/** Returns the map with these slots reassigned to the range's owner. */
export function assign(map: RangeMap, range: Range): RangeMap {
  return [...without(map, range), range].toSorted((a, b) => a.low - b.low);
}
