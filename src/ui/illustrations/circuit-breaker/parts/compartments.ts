/** The rules of the bulkhead puzzle. Browsing calls the server, and checking out doesn't. */

export const WORKERS = 6;
export const BROWSING = 4;
export const CHECKING_OUT = 2;

/** Counts the shoppers who find no worker, if `limit` workers may call the server. A frozen server ties up all of those. */
export const turnedAway = (limit: number, isFrozen: boolean): number =>
  Math.max(0, isFrozen ? CHECKING_OUT - (WORKERS - limit) : BROWSING - limit);
