/** The rules of the puzzle in which the learner bets on how fast news reaches 1,000 players. */

export const PLAYERS = 1000;
/** The numbers of periods that the learner can bet on. */
export const BETS = [3, 5, 8, 10, 20, 50, 100, 500, 1000];
/** The first period after which everyone knows. */
export const ENOUGH = Math.ceil(Math.log2(PLAYERS));

/** Returns how many players know if only the first one tells, and how many know if they all do. */
export const knowersAfter = (periods: number) => ({
  alone: Math.min(PLAYERS, 1 + periods),
  together: Math.min(PLAYERS, 2 ** periods),
});
