/**
 * Oral messages (Lamport, Shostak & Pease 1982, §3). The receiver knows who sent one, but can't verify what it says
 * about other generals.
 */
import type { NodeId } from "#sdk";

/** What a general can decide to do. */
export type Plan = "attack" | "retreat";

/** The default plan, which is used for a missing message and for a tie. */
export const RETREAT: Plan = "retreat";

/** The commander's order to a lieutenant. */
export interface Order {
  readonly type: "Order";
  /** The order's number, starting at 1. */
  readonly number: number;
  readonly plan: Plan;
}

/** A lieutenant's report of what it received, such as “g2 says that g1 says that g0 said attack.” */
export interface Relay {
  readonly type: "Relay";
  readonly number: number;
  readonly plan: Plan;
  /** The generals that the message passed through, from the commander to the sender. */
  readonly path: readonly NodeId[];
}

export type GeneralsMessage = Order | Relay;

export function opposite(plan: Plan): Plan {
  return plan === "attack" ? "retreat" : "attack";
}
