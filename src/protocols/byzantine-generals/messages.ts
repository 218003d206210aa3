/**
 * The generals' messages (Lamport, Shostak & Pease 1982). The receiver of an oral message (§3) knows who sent it, but
 * can't verify what it says about other generals. A signed message (§4) proves what the commander said.
 */
import type { NodeId, Settings } from "#sdk";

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
  /** The plan that the commander's signature covers, which only she can change. An oral message has none. */
  readonly signed?: Plan;
}

/** A lieutenant's report of what it received, such as “g2 says that g1 says that g0 said attack.” */
export interface Relay {
  readonly type: "Relay";
  readonly number: number;
  readonly plan: Plan;
  /** The commander's signature, copied from her order. */
  readonly signed?: Plan;
  /** The generals that the message passed through, from the commander to the sender. */
  readonly path: readonly NodeId[];
}

export type GeneralsMessage = Order | Relay;

export function usesSignatures({ parameters }: Pick<Settings, "parameters">): boolean {
  return parameters["messages"] === "signed";
}

export function opposite(plan: Plan): Plan {
  return plan === "attack" ? "retreat" : "attack";
}
