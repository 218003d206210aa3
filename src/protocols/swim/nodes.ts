/** Builds the group for lessons and tests. Every member knows all the others from the start. */
import { MILLISECOND, type NodeSpec } from "#sdk";
import { memberNode } from "./machine.ts";
import type { MemberConfig } from "./state.ts";
import { MEMBER } from "./selectors.ts";

/** The ack timeout is slightly longer than the slowest round trip. */
const config: MemberConfig = { ackTimeout: 120 * MILLISECOND };

export const swimLatency = {
  type: "uniform",
  low: 40 * MILLISECOND,
  high: 55 * MILLISECOND,
} as const;

/** The timers that the user can fire. `suspicion` isn't in the statechart. */
export const swimTimers = ["firstPeriod", "protocolPeriod", "ackTimeout", "suspicion"];

/** Returns the members `n1` to `nN`. */
export function groupOf(members: number): NodeSpec[] {
  return Array.from({ length: members }, (_, i) => ({
    id: `n${i + 1}`,
    kind: MEMBER,
    behavior: memberNode,
    config,
  }));
}
