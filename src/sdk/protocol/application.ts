import type { Operation } from "../../sim/behavior.ts";

/**
 * A deterministic state machine for a replication protocol to run in place of its built-in key-value store (Schneider
 * 1990). The protocol then keeps no client sessions, so a client must send each request only once.
 *
 * @typeParam S - The state, which must be immutable.
 */
export interface Application<S = unknown> {
  readonly initial: S;
  /** Returns the next state and the client's answer. An operation whose `f` is `read` must leave the state unchanged. */
  apply(state: S, operation: Operation): { readonly state: S; readonly value: unknown };
}
