/** The two steps of a round of Ben-Or’s protocol (1983), for n nodes of which f < n/2 may crash. */
import { ruleOn, type Settings } from "#sdk";

export type Bit = 0 | 1;
/** Null is the “?” of a node that has seen no majority. */
export type Proposed = Bit | null;

/** Off: a node proposes its own vote, whatever the others say. */
export const MAJORITY = "majority";
/** Off: one proposal is enough to decide. */
export const ENOUGH_PROPOSALS = "enough-proposals";
/** Off: proposals that are too few to decide are ignored. */
export const ADOPT = "adopt";

export interface Group {
  readonly n: number;
  readonly f: number;
}

/** A value that more than half of all nodes have voted for. So all proposals of a round are for the same value. */
export function proposalOf(votes: readonly Proposed[], { n }: Group): Proposed {
  return (
    ([0, 1] as const).find((bit) => 2 * votes.filter((vote) => vote === bit).length > n) ?? null
  );
}

export type Conclusion =
  | { readonly type: "decides" | "adopts"; readonly value: Bit }
  | { readonly type: "free" };

/** Every node hears at least one of any f + 1 proposals. So when one node decides, all others adopt its value. */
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
