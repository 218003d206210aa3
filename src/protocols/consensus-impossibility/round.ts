/** The rules for the two steps in a round of Ben-Or's protocol (1983), for n nodes of which f < n/2 can crash. */
import { ruleOn, type Settings } from "#sdk";

export type Bit = 0 | 1;
/** A proposal. Null means that the node saw no majority, which is shown as “?”. */
export type Proposed = Bit | null;

/** If this rule is off, a node proposes its own vote, regardless of the other votes. */
export const MAJORITY = "majority";
/** If this rule is off, one proposal is enough to decide. */
export const ENOUGH_PROPOSALS = "enough-proposals";
/** If this rule is off, a node ignores proposals unless it has enough of them to decide. */
export const ADOPT = "adopt";

export interface Group {
  readonly n: number;
  readonly f: number;
}

/** Returns the value that more than half of all nodes voted for, if any. A round therefore has proposals for only one value. */
export function proposalOf(votes: readonly Proposed[], { n }: Group): Proposed {
  return (
    ([0, 1] as const).find((bit) => 2 * votes.filter((vote) => vote === bit).length > n) ?? null
  );
}

export type Conclusion =
  | { readonly type: "decides" | "adopts"; readonly value: Bit }
  | { readonly type: "free" };

/**
 * Returns what a node does with the proposals that it received. Every node receives at least one of any f + 1 proposals,
 * so if one node decides a value, all the others adopt it.
 */
export function conclusionOf(
  proposals: readonly Proposed[],
  { f }: Group,
  settings: Pick<Settings, "rules">,
): Conclusion {
  const value = proposals.find((proposal) => proposal !== null);
  if (value === undefined) return { type: "free" };
  const count = proposals.filter((proposal) => proposal === value).length;
  if (count > f || !ruleOn(settings, ENOUGH_PROPOSALS)) return { type: "decides", value };
  return ruleOn(settings, ADOPT) ? { type: "adopts", value } : { type: "free" };
}
