/** These are the rules of the puzzle in which n1 spreads its no-op, so that n4's unfinished change can't return. */

export const SERVERS = ["n1", "n2", "n3", "n4", "n5"];
export const ORIGINAL = SERVERS.slice(0, 4);
/** The servers that have the entry that adds n5, until the no-op overwrites it. */
const CHANGED = ["n4", "n5"];

export const hasChange = (id: string, holders: readonly string[]): boolean =>
  CHANGED.includes(id) && !holders.includes(id);

/** Plays an election under the list of five. Every server that holds the no-op refuses the candidate's older log. */
export function electionAfter(holders: readonly string[]) {
  const candidate = CHANGED.find((id) => hasChange(id, holders))!;
  const voters = SERVERS.filter((id) => !holders.includes(id));
  const isWon = voters.length > SERVERS.length / 2;
  // One more vote would have won, so no copy was wasted.
  const isSolved = !isWon && voters.length + 1 > SERVERS.length / 2;
  const news = isWon
    ? `${candidate === "n5" ? "n5 has the change too! It" : candidate} wins with ${voters.length} of 5 votes.`
    : isSolved
      ? `${candidate} loses! Three copies also commit the no-op.`
      : `${candidate} loses, but fewer copies would do.`;
  return { candidate, voters, isWon, isSolved, news };
}
