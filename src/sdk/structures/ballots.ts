/**
 * Returns the lowest ballot number greater than `above` that a proposer may use. `index` is the proposer's zero-based
 * position among `count` proposers. No two proposers share a number: with three, the first uses 1, 4, 7, … and the
 * second uses 2, 5, 8, … (Lamport 2001, §2.5).
 */
export function nextBallot(above: number, index: number, count: number): number {
  const first = index + 1;
  return above < first ? first : first + count * (Math.floor((above - first) / count) + 1);
}
