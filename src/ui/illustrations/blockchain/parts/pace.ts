/** Works out which blocks go stale at a given difficulty, because their miner hadn't heard of the latest one. */

/** How long a block takes to reach the other miners, and how long a customer will wait for one, in seconds. */
export const [DELAY, MAX_WAIT] = [10, 25];

export const DIFFICULTIES = [1, 2, 3, 4, 6, 8, 12, 16, 24, 32];

/** When six different miners win, in average block intervals. The times are fixed, so that settings can be compared. */
export const WINS = [1, 1.6, 3.1, 3.9, 4.6, 6];

export interface Find {
  /** When this block and its parent were found, in average block intervals. */
  readonly at: number;
  readonly parentAt: number;
  readonly height: number;
  readonly isStale: boolean;
}

export function paceOf(difficulty: number, power: number) {
  const interval = (5 * difficulty) / power;
  const finds: Find[] = [];
  for (const at of WINS) {
    const tip = finds.findLast(({ isStale }) => !isStale);
    finds.push(
      tip && (at - tip.at) * interval < DELAY
        ? { ...tip, at, isStale: true }
        : { at, parentAt: tip?.at ?? 0, height: (tip?.height ?? 0) + 1, isStale: false },
    );
  }
  const wasted = finds.filter(({ isStale }) => isStale).length;
  const isSlow = interval > MAX_WAIT;
  return { interval, finds, wasted, isSlow, isBalanced: wasted === 0 && !isSlow };
}
