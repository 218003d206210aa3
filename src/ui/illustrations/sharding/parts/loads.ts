/** These functions decide whether a picture presents the shards' loads as a success or a failure. */
import type { Crowd, Hall } from "../../../../protocols/sharding/crowds.ts";

/** No line is long if every shard gets at most this percentage of the reads. */
export const SHORT_LINE = 35;
/** The percentage of the reads that one visitor stands for, and the one at which a shard is swamped. */
export const [PER_VISITOR, SWAMPED] = [4, 50];
/** A cluster is jammed if it does less than this fraction of its machines' work. */
const EFFICIENT = 0.7;

/** Returns whether there are reads, and no shard gets too many of them. */
export const isBalanced = ({ counters, limit = SHORT_LINE }: Crowd): boolean =>
  counters.some(({ percent }) => percent > 0) && counters.every(({ percent }) => percent <= limit);

/** Returns whether the only copy of a hot key is holding the whole cluster back. */
export const isJammed = ({ shards, worth }: Hall): boolean =>
  shards.filter(({ hasPanda }) => hasPanda).length === 1 &&
  worth !== null &&
  worth < EFFICIENT * shards.length;

/** Returns the shards as they would be if all their work filled as few of them as possible, or null before it's known. */
export const pouredTogether = ({ shards, worth }: Hall): Hall["shards"] | null =>
  worth === null
    ? null
    : shards.map(({ id }, i) => ({
        id,
        hasPanda: false,
        load: Math.min(1, Math.max(0, worth - i)),
      }));
