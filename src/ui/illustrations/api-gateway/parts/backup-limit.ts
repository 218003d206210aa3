/** The rules of the puzzle in which two gateways lose their shared counter. */

/** The limits that a gateway can apply to each key by itself. */
export const BACKUP_LIMITS = [0, 25, 50, 100, Infinity];

const FLOOD = 250;
/** Films can absorb a burst of this many requests without making Alice time out. */
const SAFE_BURST = 100;

/** Returns how many of Bot's requests each gateway lets in, and the status that Alice gets right behind them. */
export function floodWith(limit: number) {
  const each = Math.min(limit, FLOOD / 2);
  const status = limit === 0 ? "rejected" : 2 * each > SAFE_BURST ? "timeout" : "served";
  return { each, status, isBest: 2 * each === SAFE_BURST } as const;
}
