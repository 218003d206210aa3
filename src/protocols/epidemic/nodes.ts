/** Members as lessons and tests put them together: `n1`, `n2`, …, one of which has news first. */
import { MILLISECOND, SECOND, uniformMs, type LinkConditions, type NodeSpec } from "#sdk";
import { epidemicNode } from "./machine.ts";
import { MEMBER, type EpidemicConfig } from "./state.ts";

/** In a round there is time for a question and its answer: at most 150 ms, and twice a message's way of at most 150 ms. */
export const DEFAULT_CONFIG: EpidemicConfig = {
  round: 500 * MILLISECOND,
  spread: 150 * MILLISECOND,
  night: 20,
  first: "n1",
  start: SECOND,
  own: 86_400 * SECOND,
};

export const LINK_CONDITIONS: Partial<LinkConditions> = { latency: uniformMs(75, 150) };

export function members(count: number, config = DEFAULT_CONFIG): NodeSpec[] {
  return Array.from({ length: count }, (_, i) => ({
    id: `n${i + 1}`,
    kind: MEMBER,
    behavior: epidemicNode,
    config,
  }));
}
