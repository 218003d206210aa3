import type { Train, Yard } from "../../../../lessons/raft-replication/illustrations.ts";

/** Adds the comparison of the two logs to a vote, unless something else decided that vote. */
export function withReason(vote: string, voter: Train, { compared: theirs, hub }: Yard): string {
  const mine = voter.log.at(-1);
  if (!mine || !theirs) return vote;
  const lead = mine.term - theirs.term || mine.index - theirs.index;
  if (lead > 0 !== (vote === "no")) return vote;
  if (mine.term === theirs.term)
    return `${vote}: my log is ${lead > 0 ? "longer" : lead < 0 ? "shorter" : "the same"}`;
  return `${vote}: ${lead > 0 ? "my" : `${hub}’s`} term ${Math.max(mine.term, theirs.term)} entry is newer`;
}
