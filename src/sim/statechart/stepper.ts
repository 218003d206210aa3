/** What both ways of running a statechart share: XState's interpreter (`interpret.ts`) and direct transitions (`compile.ts`). */
import type { AnyEventObject, StateValue } from "xstate";
import type { Behavior, Effect, EffectParams } from "../behavior.ts";
import type { Draft } from "./draft.ts";

/** A running node: where its statechart stands, and its memory. Immutable. */
export interface Snapshot<C = unknown> {
  readonly value: StateValue;
  readonly context: C;
}

/** The step in progress, as a sequential action sees it. The action replaces `context` and appends to `effects`. */
export interface ActionFrame<C = object> {
  context: C;
  readonly event: AnyEventObject;
  readonly effects: Effect[];
  readonly draft: Draft;
}

/** Runs a statechart one step at a time. A step that changes nothing gives back the very same snapshot. */
export type Stepper = Pick<Behavior<Snapshot>, "boot" | "react" | "stateName">;

/**
 * The kernel's effects as XState actions: `{ type: "send", params: ({ context }) => ({ to, message }) }`. Where `params` come
 * out as null, nothing is done.
 */
export const effects = {
  send: (_: unknown, _params: EffectParams["send"] | null) => {},
  sendEach: (_: unknown, _params: EffectParams["sendEach"]) => {},
  broadcast: (_: unknown, _params: EffectParams["broadcast"] | null) => {},
  /** A timer of its own name, where a state's `after` would not do: one for each of several workers. */
  setTimer: (_: unknown, _params: EffectParams["setTimer"] | null) => {},
  cancelTimer: (_: unknown, _params: EffectParams["cancelTimer"] | null) => {},
  restartTimer: (_: unknown, _params: EffectParams["restartTimer"]) => {},
  persist: (_: unknown, _params: EffectParams["persist"] | null) => {},
  call: (_: unknown, _params: EffectParams["call"]) => {},
  return: (_: unknown, _params: EffectParams["return"]) => {},
  log: (_: unknown, _params: EffectParams["log"] | null) => {},
};

/** How XState's names for the events of `after` transitions begin. */
export const AFTER = "xstate.after.";

/** `xstate.after.electionTimeout.raft.follower` is the timer that learners know as `electionTimeout`. */
export function timerLabel(id: string): string {
  return (id.startsWith(AFTER) ? id.slice(AFTER.length) : id).split(".")[0]!;
}

/** `follower`, `up.follower`; the regions of a parallel state joined by `+`. */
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
