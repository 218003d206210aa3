/** Helpers for comparing ballots and counting majorities. */
import { majority, type NodeId } from "#sdk";
import type { Proposal } from "./messages.ts";

/** Returns the proposal with the highest ballot, or null if there is none. */
export function highestOf(proposals: readonly (Proposal | null)[]): Proposal | null {
  let highest: Proposal | null = null;
  for (const proposal of proposals)
    if (proposal && (highest === null || proposal.number > highest.number)) highest = proposal;
  return highest;
}

/** Returns whether the acceptors in `have`, together with `from`, form a majority. */
export function completes(
  { acceptors }: { readonly acceptors: readonly NodeId[] },
  have: readonly NodeId[],
  from: NodeId,
): boolean {
  return new Set(have).add(from).size >= majority(acceptors.length);
}
