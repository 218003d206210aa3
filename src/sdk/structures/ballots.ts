/**
 * The lowest ballot number above `above` among a proposer's own: of `count` proposers, the one at `index` (from 0) has
 * `index + 1`, `index + 1 + count`, and so on. So no two share a number (Lamport 2001, §2.5).
 */
export function nextBallot(above: number, index: number, count: number): number {
  const first = index + 1;
  return above < first ? first : first + count * (Math.floor((above - first) / count) + 1);
}
