/** The group as lessons and tests put it together: members that all know each other's names. */
import { MILLISECOND, type NodeSpec } from "#sdk";
import { memberNode } from "./machine.ts";
import type { MemberConfig } from "./state.ts";
import { MEMBER } from "./selectors.ts";

/** Two slowest messages, and a little. */
const config: MemberConfig = { ackTimeout: 120 * MILLISECOND };

export const swimLatency = {
  type: "uniform",
  low: 40 * MILLISECOND,
  high: 55 * MILLISECOND,
} as const;

/** One of them no chart shows. */
export const swimTimers = ["firstPeriod", "protocolPeriod", "ackTimeout", "suspicion"];

/** `n1` to `nN`. */
export function groupOf(members: number): NodeSpec[] {
  return Array.from({ length: members }, (_, i) => ({
    id: `n${i + 1}`,
    kind: MEMBER,
    behavior: memberNode,
    config,
  }));
}
