/** The rules of the write-back puzzle. Replicas are numbered from 0, and only the first starts out with Oslo. */
export interface Shop {
  readonly n: number;
  readonly r: number;
}

export const SHOPS: readonly Shop[] = [
  { n: 3, r: 2 },
  { n: 5, r: 3 },
  { n: 5, r: 2 },
];

export interface Reading {
  /** The read quorum that has the most stale replicas. */
  readonly quorum: readonly number[];
  readonly verdict: "stale" | "safe" | "slow";
}

/** Returns what the unluckiest read finds, if the `fresh` replicas have Oslo when Bob gets his answer. */
export function readAfter({ n, r }: Shop, fresh: readonly number[]): Reading {
  const stale = Array.from({ length: n }, (_, i) => n - 1 - i).filter((i) => !fresh.includes(i));
  return {
    quorum: [...stale, ...fresh.toSorted((a, b) => b - a)].slice(0, r),
    verdict: stale.length >= r ? "stale" : stale.length === r - 1 ? "safe" : "slow",
  };
}
