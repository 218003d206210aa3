/** The rules of the lesson's two puzzles. */

/** Returns how many hops the ID in each seat travels if every node on the ring starts together. */
export const hopsOf = (ranks: readonly number[]): number[] =>
  ranks.map(
    (rank, seat) =>
      1 + [...ranks.slice(seat + 1), ...ranks.slice(0, seat + 1)].findIndex((next) => next >= rank),
  );

/** Returns whether each side of a partition has enough votes to pay. */
export const payersOf = (left: number, total: number, quorum: number): [boolean, boolean] => [
  left >= quorum,
  total - left >= quorum,
];
