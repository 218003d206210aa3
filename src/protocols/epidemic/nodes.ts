/** Builds the members `n1`, `n2`, and so on for lessons and tests. */
import { MILLISECOND, SECOND, uniformMs, type LinkConditions, type NodeSpec } from "#sdk";
import { epidemicNode } from "./machine.ts";
import { MEMBER, type EpidemicConfig } from "./state.ts";

/** A round fits a request and its reply: a turn starts within 150 ms, and each message takes at most 150 ms. */
export const DEFAULT_CONFIG: EpidemicConfig = {
  round: 500 * MILLISECOND,
  spread: 150 * MILLISECOND,
  antiEntropyPeriod: 20,
  first: "n1",
  start: SECOND,
  updatePeriod: 86_400 * SECOND,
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
