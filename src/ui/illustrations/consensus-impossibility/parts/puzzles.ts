/** The rules of the two puzzles that are solved inside a picture. */
import type { Bit } from "../../../../protocols/consensus-impossibility/round.ts";

/** Claims that the inputs alone settle the decision. `cabins` is how many Cabin inputs it takes to decide Cabin. */
export const RULES = [
  { name: "the majority wins", cabins: 2 },
  { name: "any Bridge wins", cabins: 3 },
  { name: "any Cabin wins", cabins: 1 },
] as const;

export type Rule = (typeof RULES)[number];

/** Returns the rule's decision for the start in which the first `start` hikers want Cabin. */
export const decisionOf = (rule: Rule, start: number): Bit => (start >= rule.cabins ? 1 : 0);

/** Returns whether the two starts that differ only in this hiker's input have different decisions. */
export const isRefutedBy = (rule: Rule, hiker: number): boolean =>
  decisionOf(rule, hiker) !== decisionOf(rule, hiker + 1);

/** Returns each survivor's pick, given whom the dying phone's Bridge reached. A second round merges their lists. */
export const picksOf = (reached: readonly boolean[], rounds: number): Bit[] =>
  reached.map((hasBridge) => (hasBridge || (rounds > 1 && reached.includes(true)) ? 0 : 1));
