/**
 * Quorum calculations for simple majorities and for joint consensus (Ongaro & Ousterhout 2014, §6). In joint
 * consensus, elections and commitment need separate majorities of the old and new configurations.
 */
import type { Configuration } from "./configuration.ts";
import { majority } from "./quorum.ts";

/** The state of a vote: it has enough yes votes, can no longer get enough, or is still undecided. */
export type VoteResult = "won" | "lost" | "pending";

/**
 * The two halves of a joint configuration: the new voters and the old (`outgoing`) voters. Outside joint consensus,
 * `outgoing` is empty.
 */
type Halves = Pick<Configuration, "voters" | "outgoing">;

/**
 * Tallies a majority vote. `vote` returns null for a server that hasn't voted yet. If `voters` is empty, the result is
 * `won`.
 */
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
 * Returns the highest log index that a majority of the voters have reached. With no voters it returns Infinity, so that
 * an empty voter list in a joint configuration never holds back a commit.
 */
export function majorityCommitted(
  voters: readonly string[],
  reached: (server: string) => number,
): number {
  const indexes = voters.map(reached).sort((a, b) => b - a);
  return indexes[majority(voters.length) - 1] ?? Number.POSITIVE_INFINITY;
}

/**
 * Tallies a vote under joint consensus. It is won when both the old and the new voters reach a majority, and lost as
 * soon as either group can't.
 */
export function jointVote(
  { voters, outgoing }: Halves,
  vote: (server: string) => boolean | null,
): VoteResult {
  const incoming = majorityVote(voters, vote);
  const old = majorityVote(outgoing, vote);
  if (incoming === "lost" || old === "lost") return "lost";
  return incoming === "won" && old === "won" ? "won" : "pending";
}

/**
 * Returns the highest log index reached by both a majority of the old voters and a majority of the new voters. Returns
 * Infinity if there are no voters at all.
 */
export function jointCommitted(
  { voters, outgoing }: Halves,
  reached: (server: string) => number,
): number {
  return Math.min(majorityCommitted(voters, reached), majorityCommitted(outgoing, reached));
}
