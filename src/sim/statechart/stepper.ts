/** Types and helpers shared by XState's interpreter (`interpret.ts`) and the compiled transitions (`compile.ts`). */
import type { AnyEventObject, StateValue } from "xstate";
import type { Behavior, Effect, EffectParams } from "../behavior.ts";
import type { Draft } from "./draft.ts";

/** A running node's active state and context. Immutable. */
export interface Snapshot<C = unknown> {
  readonly value: StateValue;
  readonly context: C;
}

/**
 * The object that an action function modifies while its node handles an event. The action can replace `context` and
 * append to `effects`.
 */
export interface ActionFrame<C = object> {
  context: C;
  readonly event: AnyEventObject;
  readonly effects: Effect[];
  readonly draft: Draft;
}

/** Runs a statechart one step at a time. A step that changes nothing returns the same snapshot object. */
export type Stepper = Pick<Behavior<Snapshot>, "boot" | "react" | "stateName"> & {
  /** Returns a snapshot in the same state with another context. Only compiled charts have this method. */
  withContext?(snapshot: Snapshot, context: object): Snapshot;
};

/** The simulator's effects as XState actions, such as `{ type: "send", params: { to, message } }`. */
export const effects = {
  send: (_: unknown, _params: EffectParams["send"]) => {},
  broadcast: (_: unknown, _params: EffectParams["broadcast"]) => {},
  /** Starts a named timer. Use it when a state's `after` isn't enough, such as for one timer per worker. */
  setTimer: (_: unknown, _params: EffectParams["setTimer"]) => {},
  cancelTimer: (_: unknown, _params: EffectParams["cancelTimer"]) => {},
  restartTimer: (_: unknown, _params: EffectParams["restartTimer"]) => {},
  persist: (_: unknown, _params: EffectParams["persist"]) => {},
  call: (_: unknown, _params: EffectParams["call"]) => {},
  return: (_: unknown, _params: EffectParams["return"]) => {},
  log: (_: unknown, _params: EffectParams["log"]) => {},
};

/** The prefix of XState's event types for `after` transitions. */
export const AFTER = "xstate.after.";

/**
 * Returns the label that learners see for a timer: `xstate.after.electionTimeout.raft.follower` becomes
 * `electionTimeout`.
 */
export function timerLabel(id: string): string {
  return (id.startsWith(AFTER) ? id.slice(AFTER.length) : id).split(".")[0]!;
}

/** Formats a state value as a path, such as `follower` or `up.follower`. Parallel regions are joined with `+`. */
export function stateNameOf(value: StateValue): string {
  if (typeof value === "string") return value;
  return Object.entries(value)
    .map(([name, inner]) =>
      inner === undefined
        ? name
        : typeof inner === "object" && Object.keys(inner).length === 0
          ? name
          : `${name}.${stateNameOf(inner)}`,
    )
    .join("+");
}
