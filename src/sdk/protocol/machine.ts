/**
 * Joins XState to the kernel. A protocol's node is an XState machine whose actions are the kernel's effects; its states, guards and
 * `after` delays are what learners see. {@link defineNode} turns it into a `Behavior`.
 */
import type { AnyStateMachine, EventObject } from "xstate";
import type { Behavior, Boot, Command, NodeEvent } from "../../sim/behavior.ts";
import type { RandomValue } from "../../sim/random.ts";
import type { Settings } from "../../sim/settings.ts";
import type { Micros } from "../../sim/time.ts";
import type { NodeState } from "../../sim/world.ts";
import { chartOf } from "../../sim/statechart/chart.ts";
import { compile } from "../../sim/statechart/compile.ts";
import { interpret } from "../../sim/statechart/interpret.ts";
import type { Snapshot } from "../../sim/statechart/stepper.ts";

export { stateNameOf, type Snapshot } from "../../sim/statechart/stepper.ts";

/** What the kernel adds to every event. */
export type StepInput = Pick<NodeEvent, "now" | "monotonic" | "random">;

/** A message as its receiver sees it: its own fields, who sent it, the local clocks, this step's chance. */
export type Received<M> = M & StepInput & { readonly from: string };

/** A timer's event. `to`: whom a hand wants it to concern, where the scenario has `receivers`. */
export type TimerEvent = StepInput & { readonly to?: string };

/** Events that every node may get. `command` reaches clients only. */
export type CommonEvent =
  | (StepInput & { readonly type: "settings"; readonly settings: Settings })
  | (StepInput & { readonly type: "command"; readonly operation: Command });

/** The chance of the step that an event began, also when that step is the start. */
export function randomOf(event: EventObject): RandomValue {
  const heard = event as EventObject & { random?: RandomValue; input?: Boot };
  return heard.random ?? heard.input?.random ?? 0;
}

/** The monotonic clock at the step that an event began, also when that step is the start: for leases, patience and timeouts. */
export function monotonicOf(event: EventObject): Micros {
  const heard = event as EventObject & { monotonic?: Micros; input?: Boot };
  return heard.monotonic ?? heard.input?.monotonic ?? 0;
}

/** The wall clock at the step that an event began, also when that step is the start: for timestamps. */
export function nowOf(event: EventObject): Micros {
  const heard = event as EventObject & { now?: Micros; input?: Boot };
  return heard.now ?? heard.input?.now ?? 0;
}

/** A node's program with the machine that it was made from. */
export interface MachineBehavior extends Behavior<Snapshot> {
  readonly machine: AnyStateMachine;
}

/** The node's program, from its machine. The machine's input is the kernel's {@link Boot}. */
export function defineNode(machine: AnyStateMachine): MachineBehavior {
  return {
    ...(compile(machine) ?? interpret(machine)),
    machine,
    data: ({ value, context }) => ({ value, context }),
    chart: () => chartOf(machine),
  };
}

/** What a node has in memory, for onlookers; null while it is down. */
export function contextOf<C>(node: Pick<NodeState, "state"> | null): C | null {
  return (node?.state as { readonly context: C } | undefined)?.context ?? null;
}
