/**
 * Quorum calculations for simple majorities and for joint consensus (Ongaro & Ousterhout 2014, §6). In joint
 * consensus, elections and commitment need separate majorities of the old and new configurations.
 */
import type { Configuration } from "./configuration.ts";
import { majority } from "./quorum.ts";

/** The state of a vote: it has enough yes votes, can no longer get enough, or is still undecided. */
export type VoteResult = "won" | "lost" | "pending";

/** The two halves of a configuration. Outside joint consensus, `outgoing` is empty. */
type Halves = Pick<Configuration, "voters" | "outgoing">;

/** Tallies a majority vote. `vote` returns null for a server that hasn't voted yet. A vote with no voters is won. */
export function majorityVote(
  voters: readonly string[],
  vote: (server: string) => boolean | null,
): VoteResult {
  if (voters.length === 0) return "won";
  const needed = majority(voters.length);
  let yes = 0;
  let open = 0;
  for (const server of voters) {
    const answer = vote(server);
    if (answer === null) open++;
    else if (answer) yes++;
  }
  if (yes >= needed) return "won";
  return yes + open >= needed ? "pending" : "lost";
}

/**
 * Returns the highest index that a majority has reached. With no voters it returns Infinity, so an empty half imposes
 * no limit.
 */
export function majorityCommitted(
  voters: readonly string[],
  reached: (server: string) => number,
): number {
  const indexes = voters.map(reached).sort((a, b) => b - a);
  return indexes[majority(voters.length) - 1] ?? Number.POSITIVE_INFINITY;
}

/** Tallies a joint vote, which is won when both halves are won and lost as soon as either is lost. */
export function jointVote(
  { voters, outgoing }: Halves,
  vote: (server: string) => boolean | null,
): VoteResult {
  const incoming = majorityVote(voters, vote);
  const old = majorityVote(outgoing, vote);
  if (incoming === "lost" || old === "lost") return "lost";
  return incoming === "won" && old === "won" ? "won" : "pending";
}

/** Returns the highest index that a majority of each half has reached, or Infinity if both halves are empty. */
export function jointCommitted(
  { voters, outgoing }: Halves,
  reached: (server: string) => number,
): number {
  return Math.min(majorityCommitted(voters, reached), majorityCommitted(outgoing, reached));
}
