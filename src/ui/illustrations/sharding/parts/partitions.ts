/** An example with twenty fixed partitions, some of which move to a new shard. */
const READS = [
  [2, 4, 3, 1, 4],
  [3, 5, 4, 2, 2],
  [3, 2, 4, 3, 1],
  [2, 5, 3, 4, 3],
];

export const NEW_SHARD = READS.length;
export const PARTITIONS = READS.flatMap((list, home) =>
  list.map((reads, slot) => ({ home, slot, reads })),
);
export const FAIR_SHARE = PARTITIONS.reduce((sum, { reads }) => sum + reads, 0) / (NEW_SHARD + 1);
/** The new shard has room for as many partitions as each of the others. */
const ROOM = 5;

/** Returns each shard's reads once the listed partitions have moved to the new shard. */
export function loadsAfter(moved: readonly number[]): number[] {
  const loads = Array.from({ length: NEW_SHARD + 1 }, () => 0);
  for (const [i, { home, reads }] of PARTITIONS.entries())
    loads[moved.includes(i) ? NEW_SHARD : home]! += reads;
  return loads;
}

/** Moves a partition to the new shard, or back. If that shard is full, its oldest partition goes home. */
export const toggle = (moved: readonly number[], partition: number): number[] =>
  moved.includes(partition)
    ? moved.filter((other) => other !== partition)
    : [...moved, partition].slice(-ROOM);
