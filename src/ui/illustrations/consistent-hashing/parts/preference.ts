/** The rules for placing a key's copies on a ring with virtual nodes. */

export const COPIES = 3;
/** Each virtual node's server, in clockwise order from the key. */
export const HATS = [2, 2, 4, 2, 4, 1, 3, 1, 3, 4];

/** Returns the first three different servers clockwise. */
export const preferenceList = (hats: readonly number[]): number[] =>
  [...new Set(hats)].slice(0, COPIES);

/**
 * Crashes the two servers with the most copies, sparing any that clients wouldn't ask, and returns the server that
 * still gives Alice the key. `picks` are indexes into `hats`.
 */
export function afterCrashes(hats: readonly number[], picks: readonly number[]) {
  const holders = picks.map((i) => hats[i]!);
  const asked = preferenceList(hats);
  const countOn = (server: number) => holders.filter((one) => one === server).length;
  const crashed = asked.toSorted((a, b) => countOn(b) - countOn(a)).slice(0, COPIES - 1);
  const survivor = asked.find((server) => !crashed.includes(server) && countOn(server) > 0);
  const stray = holders.find((server) => !asked.includes(server));
  const doubled = holders.find((server) => countOn(server) > 1);
  return { crashed, survivor, stray, doubled };
}
