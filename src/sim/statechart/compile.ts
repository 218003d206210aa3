/**
 * Compiles an XState machine into a transition table. On every step, XState computes which transitions an event can
 * take and which states they exit and enter (the SCXML algorithm). That depends only on the chart, so this module
 * computes it once.
 *
 * It supports nested states, parallel regions at the root, guards, `always`, `after`, `reenter`, `raise`, `assign` with
 * a function, actions written as plain functions (`sdk/protocol/action.ts`), and the simulator's effects. Every
 * lesson's tests send the same events to the compiled machine and to XState, then compare the states and effects.
 */
import type { AnyStateMachine, AnyStateNode, EventObject, StateValue } from "xstate";
import type { Effect, Step } from "../behavior.ts";
import { Draft } from "./draft.ts";
import {
  firstMicrostep,
  microstepsFrom,
  UnsupportedChartError,
  valueOf,
  type Microstep,
} from "./microsteps.ts";
import { effects, stateNameOf, timerLabel, type Snapshot, type Stepper } from "./stepper.ts";

/**
 * The mutable working state while a machine handles one event. Guards and actions receive it instead of XState's `{
 * context, event }`.
 */
interface Frame {
  context: object;
  readonly draft: Draft;
  event: EventObject;
  leaf: Leaf;
  readonly effects: Effect[];
  raised: EventObject[] | null;
}

type Expression<T> = (frame: Frame) => T;

interface Transition {
  readonly guard: Expression<boolean> | null;
  /** The exit actions, transition actions, and entry actions, in that order. */
  readonly actions: readonly Expression<void>[];
  readonly target: Leaf;
}

/**
 * One row of the transition table. It represents an active atomic state (or one state per region in a parallel chart)
 * and lists the outgoing transitions. The state's own transitions come before those inherited from its ancestors.
 */
interface Leaf {
  readonly value: StateValue;
  readonly stateName: string;
  readonly on: Map<string, Transition[]>;
  readonly always: Transition[];
}

/**
 * A snapshot of a compiled machine. `#leaf` and `#draft` are private fields to hide them when snapshots are compared or
 * printed.
 */
class Compiled implements Snapshot {
  readonly value: StateValue;
  readonly context: object;
  readonly #leaf: Leaf;
  readonly #draft: Draft;

  constructor({ leaf, context, draft }: Frame) {
    this.value = leaf.value;
    this.context = context;
    this.#leaf = leaf;
    this.#draft = draft;
  }

  get leaf(): Leaf {
    return this.#leaf;
  }

  get draft(): Draft {
    return this.#draft;
  }
}

/** The maximum number of state combinations across parallel regions. Larger charts fall back to XState. */
const MAX_LEAVES = 200;

/**
 * Compiles a machine, or returns null if it uses an unsupported feature, such as final states. The compiled machine
 * doesn't catch errors thrown by guards and actions.
 */
export function compile(machine: AnyStateMachine): Stepper | null {
  let start: Transition;
  try {
    start = compileChart(machine);
  } catch (error) {
    if (error instanceof UnsupportedChartError) return null;
    throw error;
  }
  const begin = expression<object | undefined, { input: unknown }>(machine.config.context);
  return {
    boot(input) {
      const event = { type: "xstate.init", input };
      const frame = frameOf({ ...begin({ input }) }, event, start.target, new Draft());
      takeFirst([start], frame);
      return settle(frame, null);
    },
    react(state: Compiled, event) {
      const frame = frameOf(state.context, event, state.leaf, state.draft);
      takeFirst(frame.leaf.on.get(event.type), frame);
      return settle(frame, state);
    },
    stateName: (state: Compiled) => state.leaf.stateName,
    withContext: ({ leaf }: Compiled, context) =>
      new Compiled(frameOf(context, { type: "" }, leaf, new Draft())),
  };
}

function frameOf(context: object, event: EventObject, leaf: Leaf, draft: Draft): Frame {
  return { context, draft, event, leaf, effects: [], raised: null };
}

function takeFirst(candidates: readonly Transition[] | undefined, frame: Frame): void {
  if (candidates === undefined) return;
  for (const { guard, actions, target } of candidates) {
    if (guard !== null && !guard(frame)) continue;
    for (const action of actions) action(frame);
    frame.leaf = target;
    return;
  }
}

/**
 * Finishes a step. Takes eventless transitions until nothing changes, handles the next raised event, and repeats until
 * no raised events remain.
 */
function settle(frame: Frame, before: Compiled | null): Step<Snapshot> {
  for (;;) {
    const { context, leaf } = frame;
    takeFirst(leaf.always, frame);
    if (frame.context !== context || frame.leaf !== leaf) continue;
    const event = frame.raised?.shift();
    if (event === undefined) {
      const same = before?.context === context && before.leaf === leaf;
      return { state: same ? before : new Compiled(frame), effects: frame.effects };
    }
    frame.event = event;
    takeFirst(leaf.on.get(event.type), frame);
  }
}

/**
 * Compiles every reachable state of the machine. Returns the transition into the initial state.
 * @throws UnsupportedChartError
 */
function compileChart(machine: AnyStateMachine): Transition {
  const leaves = new Map<string, Leaf>();

  function leafOf(states: readonly AnyStateNode[]): Leaf {
    const key = states.map(({ order }) => order).join();
    const known = leaves.get(key);
    if (known) return known;
    if (leaves.size >= MAX_LEAVES) throw new UnsupportedChartError();
    const value = valueOf(states);
    const leaf: Leaf = { value, stateName: stateNameOf(value), on: new Map(), always: [] };
    leaves.set(key, leaf);
    const { on, always } = microstepsFrom(machine.root, states);
    for (const [type, candidates] of on) leaf.on.set(type, candidates.map(transitionOf));
    leaf.always.push(...always.map(transitionOf));
    return leaf;
  }

  function transitionOf({ guards, actions, targets }: Microstep): Transition {
    const tests = guards.map((guard) => compileGuard(machine, guard));
    return {
      guard: tests.length > 1 ? (frame) => tests.every((test) => test(frame)) : (tests[0] ?? null),
      actions: actions.map((action) => compileAction(machine, action as Action)),
      target: leafOf(targets),
    };
  }

  return transitionOf(firstMicrostep(machine.root));
}

function compileGuard(machine: AnyStateMachine, guard: unknown): Expression<boolean> {
  const test: unknown = typeof guard === "string" ? machine.implementations.guards[guard] : guard;
  // Reject XState's `and`, `or`, `not`, and `stateIn` guards, which can be recognized by their `check` property.
  if (typeof test !== "function" || "check" in test) throw new UnsupportedChartError();
  return test as Expression<boolean>;
}

/**
 * The fields that the compiler reads from an action. An action can be an XState built-in, a plain function, or a
 * simulator effect, and each kind has only some of these fields.
 */
interface Action {
  readonly type: string;
  /**
   * Present if the action was written as a plain function (`sdk/protocol/action.ts`). It modifies the `Frame` directly.
   */
  readonly run?: Expression<void>;
  readonly params?: unknown;
  readonly assignment?: unknown;
  readonly event?: unknown;
  readonly id?: string;
  readonly delay?: unknown;
  readonly sendId?: unknown;
}

/** Converts an XState parameter, which can be either a value or a function, into a function. */
function expression<T, A = Frame>(given: unknown): (args: A) => T {
  return typeof given === "function" ? (given as (args: A) => T) : () => given as T;
}

function compileAction(machine: AnyStateMachine, action: Action): Expression<void> {
  if (action.run) return action.run;
  const { type, assignment, id, delay } = action;
  if (typeof assignment === "function") return (frame) => assign(frame, assignment(frame));
  if (Object.hasOwn(effects, type)) return effectBy(type, expression(action.params));
  if (type === "xstate.cancel" && typeof action.sendId === "string")
    return effectBy("cancelTimer", expression({ id: action.sendId }));
  if (type !== "xstate.raise") throw new UnsupportedChartError();
  const event = expression<EventObject>(action.event);
  if (delay === undefined) return (frame) => void (frame.raised ??= []).push(event(frame));
  const named: unknown = typeof delay === "string" ? machine.implementations.delays[delay] : delay;
  if (id === undefined || named === undefined) throw new UnsupportedChartError();
  const [label, after] = [timerLabel(id), expression<number>(named)];
  return effectBy("setTimer", (frame) => ({ id, label, delay: after(frame), event: event(frame) }));
}

function effectBy(type: string, paramsOf: Expression<unknown>): Expression<void> {
  return (frame) => void frame.effects.push({ type, params: paramsOf(frame) } as Effect);
}

function assign(frame: Frame, change: object): void {
  frame.context = frame.draft.change(frame.context, change);
}
