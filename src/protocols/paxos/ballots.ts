/** Proposals by their numbers, and the majorities that answer to them. */
import { majority, type NodeId } from "#sdk";
import type { Proposal } from "./messages.ts";

/** The proposal with the highest number; null when there is none. */
export function highestOf(proposals: readonly (Proposal | null)[]): Proposal | null {
  let highest: Proposal | null = null;
  for (const proposal of proposals)
    if (proposal && (highest === null || proposal.number > highest.number)) highest = proposal;
  return highest;
}

/** With this acceptor's answer, more than half of all have given it. `have`: who has already. */
export function completes(
  { acceptors }: { readonly acceptors: readonly NodeId[] },
  have: readonly NodeId[],
  from: NodeId,
): boolean {
  return new Set(have).add(from).size >= majority(acceptors.length);
}
