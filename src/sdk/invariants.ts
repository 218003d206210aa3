/**
 * Helpers for defining invariants and metrics. Each one is a reducer over the trace: it declares an initial state and
 * handlers for the events that it cares about. Handlers are typed by the protocol's log events and messages.
 *
 *     const { defineInvariant } = defineChecks<typeof logEvents>();
 *     export const tokensGrow = defineInvariant<number>({
 *       id: "tokens", title: "Tokens only grow", …,
 *       start: () => 0,
 *       on: { log: { granted: (last, { token }, { id }) => (token > last ? token : violated({ … events: [id] })) } },
 *     });
 */
import { isDisturbance } from "../sim/active-fault.ts";
import { assuming, type Assumption } from "../sim/assumptions.ts";
import type { Message, NodeId } from "../sim/behavior.ts";
import type { Figure } from "./view/figure.ts";
import {
  HOLDS,
  notChecked,
  type CheckResult,
  type MetricValue,
  type Monitor,
  type StepView,
  type WrongAnswer,
} from "../sim/monitor.ts";
import type { VisualMetric } from "./view/visual-metric.ts";
import type { EventId, TraceData, TraceEvent, TraceEventOf, TraceEventType } from "../sim/trace.ts";
import type { World } from "../sim/world.ts";
import type { LogDataOf, LogEvents } from "./logs.ts";

/** An invariant's handler returns this to report a violation. Create one with {@link violated}. */
export class Violation {
  constructor(readonly result: CheckResult) {}
}

/**
 * Downgrades a violation to the verdict `unknown` and appends `reason` to its technical explanation. Use it when the
 * run broke the protocol's assumptions.
 */
export function outOfModel(result: CheckResult, reason: string): CheckResult {
  return {
    ...result,
    verdict: "unknown",
    guaranteed: false,
    expert: `${result.expert} ${reason}`,
  };
}

/**
 * Reports a property that is visibly false while one of its assumptions fails, as when two leaders coexist across a cut
 * link. The violation doesn't count against the protocol.
 *
 * @param fault - The assumption that fails, as a clause such as `the link from n5 to n6 is cut`.
 */
export function notGuaranteed(evidence: ViolationEvidence, fault: string): CheckResult {
  const reason = `This isn’t guaranteed right now, because ${fault}.`;
  return {
    ...violated(evidence).result,
    guaranteed: false,
    eli5: evidence.eli5,
    expert: `${evidence.expert} ${reason}`,
  };
}

/**
 * Wraps a monitor that skips its check under some conditions, so that it says `not-checked` instead of `holds` there.
 *
 * @param obstacle - Names the assumption that fails, as a clause, or returns null. It's called at the start and after
 * every fault, repair, or change of settings, and after every step while it names something.
 */
export function checkedUnless<M>(
  monitor: Monitor<M>,
  obstacle: (world: World) => string | null,
): Monitor<{ readonly inner: M; readonly reason: string | null }> {
  return {
    ...monitor,
    start: (world) => ({ inner: monitor.start(world), reason: obstacle(world) }),
    observe(state, step, world) {
      const inner = monitor.observe(state.inner, step, world);
      const mayChange = state.reason !== null || step.events.some(isDisturbance);
      const reason = mayChange ? obstacle(world) : null;
      return inner === state.inner && reason === state.reason ? state : { inner, reason };
    },
    check({ inner, reason }, world) {
      const result = monitor.check(inner, world);
      return reason !== null && result.verdict === "holds" ? notChecked(reason) : result;
    },
  };
}

/**
 * The evidence for a violation: a simple explanation (`eli5`), a technical one (`expert`), and the nodes and trace
 * events involved. An event ID of 0 stands for no event and is ignored.
 */
export type ViolationEvidence = Required<
  Pick<CheckResult, "eli5" | "expert" | "nodes" | "events">
> &
  Pick<CheckResult, "entries" | "wrongAnswers">;

/** Creates a report of a violation. An invariant's handler returns this report in place of its next state. */
export function violated(proof: ViolationEvidence): Violation {
  return new Violation({
    verdict: "violated",
    ...proof,
    events: proof.events.filter((id) => id > 0),
  });
}

/**
 * Reports a violation that one node commits in one trace event.
 *
 * @param more - `cause` is an earlier event that belongs to the proof, and `wrong` is the answer that a client got.
 */
export function violatedAt(
  { node, id }: { readonly node: NodeId; readonly id: EventId },
  explanation: Pick<ViolationEvidence, "eli5" | "expert">,
  { cause = 0, wrong }: { readonly cause?: EventId | undefined; readonly wrong?: WrongAnswer } = {},
): Violation {
  const evidence = { ...explanation, nodes: [node], events: [cause, id] };
  return violated(wrong ? { ...evidence, wrongAnswers: [wrong] } : evidence);
}

/** Reports a violation that a node commits in the simulation step that it has just run. */
export function violatedIn(
  step: StepView,
  explanation: Pick<ViolationEvidence, "eli5" | "expert">,
): Violation {
  return violatedAt({ node: step.node!.spec.id, id: firstEventId(step) }, explanation);
}

/** Returns the ID of the first trace event in a simulation step, or 0 if the step recorded no events. */
export function firstEventId({ events }: StepView): EventId {
  return events[0]?.id ?? 0;
}

/** Returns a copy of `map` with the entry added. Evicts the oldest entry if the size would exceed `maxSize`. */
export function withBoundedEntry<K, V>(
  map: ReadonlyMap<K, V>,
  key: K,
  value: V,
  maxSize: number,
): ReadonlyMap<K, V> {
  const next = new Map(map).set(key, value);
  if (next.size > maxSize) next.delete(next.keys().next().value!);
  return next;
}

/** Returns a copy of `map` without `key`. */
export function withoutEntry<K, V>(map: ReadonlyMap<K, V>, key: K): ReadonlyMap<K, V> {
  const next = new Map(map);
  next.delete(key);
  return next;
}

/** The types of trace events that involve a message. */
type MessageEventType = "send" | "duplicate" | "deliver" | "drop" | "held" | "stalled" | "resent";
/** The types of trace events that don't belong to a node. */
type GlobalEventType = "intervention" | "verdict";

/** A trace event of type `K`, with `node` and `peer` narrowed to non-null if that type always has them. */
export type ObservedEvent<K extends TraceEventType> = TraceEventOf<K> &
  (K extends GlobalEventType ? unknown : { readonly node: NodeId }) &
  (K extends MessageEventType ? { readonly peer: NodeId } : unknown);

type EventHandler<M, R, K extends TraceEventType> = (
  state: M,
  event: ObservedEvent<K>,
  world: World,
) => R;

/** A handler for one log event or one message type. `data` is the log event's data or the message. */
type DataHandler<M, R, K extends TraceEventType, A> = (
  state: M,
  data: A,
  event: ObservedEvent<K>,
  world: World,
) => R;

type MessageHandlers<M, R, K extends TraceEventType, S extends Message> = {
  readonly [T in S["type"]]?: DataHandler<M, R, K, Extract<S, { readonly type: T }>>;
};

/**
 * A check's event handlers, keyed by trace event type. Under `log`, there is one handler per log event name. A message
 * event such as `send` takes either a single handler or one per message type.
 */
type Handlers<M, R, N extends LogEvents, S extends Message> = {
  readonly [K in Exclude<TraceEventType, "log" | MessageEventType>]?: EventHandler<M, R, K>;
} & {
  readonly [K in MessageEventType]?: EventHandler<M, R, K> | MessageHandlers<M, R, K, S>;
} & {
  readonly log?: { readonly [K in keyof N]?: DataHandler<M, R, "log", LogDataOf<N[K]>> };
};

/**
 * A reducer that computes a check's state from a run's trace events. If nothing changed, a handler should return the
 * same state object, which avoids extra work.
 */
interface Fold<M, R, N extends LogEvents, S extends Message> {
  readonly start: (world: World) => M;
  readonly on?: Handlers<M, R, N, S>;
  /** Runs once per simulation step, after the handlers in `on` have processed that step's events. */
  readonly step?: (state: M, step: StepView, world: World) => R;
}

type Handler<M> = (state: M, ...data: readonly unknown[]) => M | Violation;

function toReducer<M>(
  handlers: Partial<
    Readonly<Record<TraceEventType, Handler<M> | Readonly<Record<string, Handler<M>>>>>
  >,
  step: ((state: M, step: StepView, world: World) => M | Violation) | undefined,
): (state: M, view: StepView, world: World) => M | Violation {
  const byType = new Map(Object.entries(handlers));
  const after = (state: M, event: TraceEvent, world: World): M | Violation => {
    const handler = byType.get(event.type);
    if (handler === undefined) return state;
    if (typeof handler === "function") return handler(state, event, world);
    const { name, data, message } = event.data as Partial<TraceData["log"] & TraceData["send"]>;
    const part = handler[name ?? message!.type];
    return part ? part(state, data ?? message, event, world) : state;
  };
  if (byType.size === 0 && step) return step;
  return (state, view, world) => {
    let next = state;
    for (const event of view.events) {
      const now = after(next, event, world);
      if (now instanceof Violation) return now;
      next = now;
    }
    return step ? step(next, view, world) : next;
  };
}

/** An invariant's description, the conditions under which it is guaranteed, and its assumptions. */
export type InvariantInfo = Omit<Monitor, "start" | "observe" | "check"> & {
  readonly assumes?: readonly Assumption[];
};

interface BoundedMemory<M> {
  /**
   * Describes, as a clause, something that the invariant couldn't check because it had discarded the data. The verdict is
   * then `not-checked` instead of `holds`, but later violations are still reported. Returns null if nothing was missed.
   */
  readonly missed?: (state: M) => string | null;
}

/** An invariant's current state, and whether it has been violated so far. */
interface Checked<M> {
  readonly state: M;
  readonly result: CheckResult;
}

/**
 * Returns functions for defining a protocol's invariants and metrics. `N` is the protocol's table of log events, and
 * `S` is the union of its messages.
 *
 * An invariant holds until one of its handlers returns {@link violated}. It then stays violated, and its handlers
 * stop running.
 */
export function defineChecks<
  N extends LogEvents = Record<never, never>,
  S extends Message = never,
>() {
  /**
   * Defines an invariant whose handlers maintain a state of type `M`. A violation doesn't count against the protocol if
   * the run broke one of the assumptions listed in `assumes`.
   */
  function defineInvariant<M>({
    start,
    on = {},
    step,
    assumes = [],
    missed,
    ...info
  }: InvariantInfo & Fold<M, M | Violation, N, S> & BoundedMemory<M>): Monitor {
    const after = toReducer<M>(on as never, step);
    const monitor: Monitor<Checked<M>> = {
      ...info,
      start: (world) => ({ state: start(world), result: HOLDS }),
      observe(checked, view, world) {
        if (checked.result !== HOLDS) return checked;
        const state = after(checked.state, view, world);
        if (state === checked.state) return checked;
        return state instanceof Violation
          ? { ...checked, result: state.result }
          : { state, result: HOLDS };
      },
      check({ state, result }) {
        const reason = result === HOLDS ? missed?.(state) : null;
        return reason ? notChecked(reason) : result;
      },
    };
    return assumes.length === 0 ? monitor : assuming(monitor, ...assumes);
  }

  /** Defines a metric with the state `M`. Its `read` function turns the state into the values to display. */
  function defineMetric<M>({
    on = {},
    step,
    ...metric
  }: Omit<VisualMetric<M>, "observe"> & Fold<M, M, N, S>): VisualMetric<M> {
    return { ...metric, observe: toReducer<M>(on as never, step) as VisualMetric<M>["observe"] };
  }

  /**
   * Defines a monitor, which computes its result from its state with a `check` function. Use it instead of
   * `defineInvariant` if the property can recover after a violation, or if some violations shouldn't count.
   */
  function defineMonitor<M>({
    on = {},
    step,
    ...monitor
  }: Omit<Monitor<M>, "observe"> & Fold<M, M, N, S>): Monitor<M> {
    return { ...monitor, observe: toReducer<M>(on as never, step) as Monitor<M>["observe"] };
  }

  /**
   * Combines event handlers into one reducer that runs after each simulation step. Use it when several checks need to
   * track the same state.
   */
  function defineReducer<M>(on: Handlers<M, M, N, S>): Monitor<M>["observe"] {
    return toReducer<M>(on as never, undefined) as Monitor<M>["observe"];
  }

  return { defineInvariant, defineMonitor, defineMetric, defineReducer };
}

/** Creates a metric that measures nothing and only draws a figure of the simulation's current state. */
export function figureMetric(
  id: string,
  draw: (world: World) => Figure | null,
): VisualMetric<EventId> {
  return currentMetric(id, () => [], draw);
}

/**
 * Creates a metric whose values depend only on the simulation's current state, so they are never stale. Pass `draw` to
 * give it a figure too.
 */
export function currentMetric(
  id: string,
  read: (world: World) => readonly MetricValue[],
  draw?: (world: World) => Figure | null,
): VisualMetric<EventId> {
  return {
    id,
    current: true,
    start: () => 0,
    // A figure is redrawn only when its metric's state changes, so the state is the ID of the latest event.
    observe: (_, __, world) => world.lastEvent,
    read: (_, world) => read(world).map((value) => ({ ...value, kind: "current" })),
    ...(draw && { figure: (_, world) => draw(world) }),
  };
}
