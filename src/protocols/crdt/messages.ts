/** The messages between replicas. The paper calls an object's state its payload. */
import type { NodeId, VersionVector } from "#sdk";
import type { Payloads } from "./objects.ts";

/** An update, as its origin prepared it. */
export interface Update {
  readonly origin: NodeId;
  /** The update's position among its origin's updates, starting at 1. */
  readonly number: number;
  readonly key: string;
  /** The client's request in readable form, such as `add cart milk`. */
  readonly asked: string;
  /** The update's dependencies: everything that its origin had applied. */
  readonly saw: VersionVector;
  /** The prepared operation that every replica applies. */
  readonly operation: unknown;
}

/** Carries the sender's whole state, in state-based replication. */
export interface State {
  readonly type: "State";
  readonly payloads: Payloads;
  /** How many of each replica's updates the state contains. */
  readonly seen: VersionVector;
}

/** Carries one update from its origin, in operation-based replication. */
export interface Downstream {
  readonly type: "Downstream";
  readonly update: Update;
}

/** Reports the updates that the sender has applied. */
export interface Acknowledge {
  readonly type: "Acknowledge";
  readonly seen: VersionVector;
}

export type ReplicaMessage = State | Downstream | Acknowledge;

/** Returns an update's name, such as `n1:3`. */
export function nameOf({ origin, number }: Pick<Update, "origin" | "number">): string {
  return `${origin}:${number}`;
}
