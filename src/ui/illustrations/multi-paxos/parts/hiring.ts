/** These are the rules of the puzzle in which the learner picks the slot for a command that adds two servers. */

export const CHANGE = "add D, E";
const PASSENGERS = ["Alice", "Bob", "Eve"];
export const [OLD, NEW] = [
  ["A", "B", "C"],
  ["D", "E"],
];

/** The servers that are running when each slot is proposed. */
export const RUNNING = [OLD, ["A", "C"], ["A", ...NEW], ["A", ...NEW]];

export interface Vote {
  readonly command: string;
  readonly voters: readonly string[];
  /** The voters that are running, and how many it takes to choose the command. */
  readonly acceptors: readonly string[];
  readonly needed: number;
}

/** Returns each slot's vote if the change is at this index. The new servers vote only on later slots. */
export const votesFor = (change: number): Vote[] =>
  PASSENGERS.toSpliced(change, 0, CHANGE).map((command, i) => {
    const voters = i > change ? [...OLD, ...NEW] : OLD;
    const acceptors = voters.filter((id) => RUNNING[i]!.includes(id));
    return { command, voters, acceptors, needed: Math.floor(voters.length / 2) + 1 };
  });

/** Returns the index of the first slot that lacks a majority, or -1. It blocks all the later ones. */
export const stallIn = (votes: readonly Vote[]): number =>
  votes.findIndex(({ acceptors, needed }) => acceptors.length < needed);

export function newsOf(votes: readonly Vote[]): string {
  const stalled = votes[stallIn(votes)];
  if (!stalled) return "A and C vote the new servers in, just in time. No one waits!";
  if (stalled.command === CHANGE) return "Too late! D and E can’t vote themselves in.";
  return stalled.voters.length > OLD.length
    ? `Too early! ${stalled.command} needs three votes before D and E arrive.`
    : `Too late! ${stalled.command} is stuck, because D and E can’t vote yet.`;
}
