/**
 * Returns a proposer's lowest ballot number greater than `above`. With `count` proposers, the one at the zero-based
 * `index` owns `index + 1`, `index + 1 + count`, and so on, so no two proposers share a number (Lamport 2001, §2.5).
 */
export function nextBallot(above: number, index: number, count: number): number {
  const first = index + 1;
  return above < first ? first : first + count * (Math.floor((above - first) / count) + 1);
}
