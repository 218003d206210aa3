/** The acceptors in the puzzle about majorities. */
export const ACCEPTORS = ["A", "B", "C", "D", "E"];

/** Every group of three acceptors, in alphabetical order. */
export const MAJORITIES = ACCEPTORS.flatMap((a, i) =>
  ACCEPTORS.slice(i + 1).flatMap((b, j) => ACCEPTORS.slice(i + j + 2).map((c) => [a, b, c])),
);

/** Returns the majorities that include none of these acceptors. */
export const majoritiesWithout = (holders: readonly string[]) =>
  MAJORITIES.filter((group) => !group.some((id) => holders.includes(id)));
