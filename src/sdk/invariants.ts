/**
 * Promises and meters without the fold that all of them share. Each says what it remembers and what it makes of the events that
 * concern it; it knows notes and messages by the protocol's own types.
 *
 *     const { promise } = judging<typeof notes>();
 *     export const tokensGrow = promise<number>({
 *       id: "tokens", title: "Tokens only grow", …,
 *       start: () => 0,
 *       on: { note: { granted: (last, { token }, { id }) => (token > last ? token : violated({ … events: [id] })) } },
 *     });
 */
import { assuming, type Assumption } from "../sim/assumptions.ts";
import type { Message, NodeId } from "../sim/behavior.ts";
import type { Figure } from "./view/figure.ts";
import { HOLDS, type CheckResult, type Monitor, type StepView } from "../sim/monitor.ts";
import type { VisualMetric } from "./view/visual-meter.ts";
import type { EventId, TraceData, TraceEvent, TraceEventOf, TraceEventType } from "../sim/trace.ts";
import type { World } from "../sim/world.ts";
import type { LogDataOf, LogEvents } from "./logs.ts";

/** A broken promise, given back in place of a memory. */
export class Violation {
  constructor(readonly result: CheckResult) {}
}

/** A violation that broke no promise, and why. */
export function outOfModel(result: CheckResult, reason: string): CheckResult {
  return {
    ...result,
    verdict: "unknown",
    eli5: `${result.eli5} ${reason}`,
    expert: `${result.expert} ${reason}`,
  };
}

/** What broke a promise: a sentence for each reader, and the nodes and trace events that prove it. Event 0 is none. */
export type Proof = Required<Pick<CheckResult, "eli5" | "expert" | "nodes" | "events">>;

export function violated(proof: Proof): Violation {
  return new Violation({
    verdict: "violated",
    ...proof,
    events: proof.events.filter((id) => id > 0),
  });
}

/** The event by which a step began; 0 when it left no trace. */
export function causeOf({ events }: StepView): EventId {
  return events[0]?.id ?? 0;
}

/** A map with one more entry, in which the oldest makes room when there are more than `most`. */
export function remember<K, V>(
  map: ReadonlyMap<K, V>,
  key: K,
  value: V,
  most: number,
): ReadonlyMap<K, V> {
  const next = new Map(map).set(key, value);
  if (next.size > most) next.delete(next.keys().next().value!);
  return next;
}

/** A map without this entry. */
export function forget<K, V>(map: ReadonlyMap<K, V>, key: K): ReadonlyMap<K, V> {
  const next = new Map(map);
  next.delete(key);
  return next;
}

/** Kinds of events that happen to a message. */
type OfMessage = "send" | "duplicate" | "deliver" | "drop" | "held" | "stalled" | "resent";
/** Kinds that happen on no node. */
type OfNobody = "intervention" | "verdict";

/** An event with the places that its kind always has. */
export type Happened<K extends TraceEventType> = TraceEventOf<K> &
  (K extends OfNobody ? unknown : { readonly node: NodeId }) &
  (K extends OfMessage ? { readonly peer: NodeId } : unknown);

type On<M, R, K extends TraceEventType> = (state: M, event: Happened<K>, world: World) => R;

/** For one note, or one type of message: `about` is what the note tells, or the message. */
type OnPart<M, R, K extends TraceEventType, A> = (
  state: M,
  data: A,
  event: Happened<K>,
  world: World,
) => R;

type OnMessages<M, R, K extends TraceEventType, S extends Message> = {
  readonly [T in S["type"]]?: OnPart<M, R, K, Extract<S, { readonly type: T }>>;
};

/** What becomes of a memory, by the kind of event; by the notes' names and the messages' types where only some concern it. */
type Handlers<M, R, N extends LogEvents, S extends Message> = {
  readonly [K in Exclude<TraceEventType, "log" | OfMessage>]?: On<M, R, K>;
} & {
  readonly [K in OfMessage]?: On<M, R, K> | OnMessages<M, R, K, S>;
} & {
  readonly log?: { readonly [K in keyof N]?: OnPart<M, R, "log", LogDataOf<N[K]>> };
};

/** A memory over the run. A fold that has nothing new to remember gives back the very same one: that costs nothing. */
interface Fold<M, R, N extends LogEvents, S extends Message> {
  readonly start: (world: World) => M;
  readonly on?: Handlers<M, R, N, S>;
  /** What becomes of it by the step as a whole, after its events. */
  readonly step?: (state: M, step: StepView, world: World) => R;
}

type Called<M> = (state: M, ...data: readonly unknown[]) => M | Violation;

function stepwise<M>(
  handlers: Partial<
    Readonly<Record<TraceEventType, Called<M> | Readonly<Record<string, Called<M>>>>>
  >,
  step: ((state: M, step: StepView, world: World) => M | Violation) | undefined,
): (state: M, view: StepView, world: World) => M | Violation {
  const byKind = new Map(Object.entries(handlers));
  const after = (state: M, event: TraceEvent, world: World): M | Violation => {
    const handler = byKind.get(event.type);
    if (handler === undefined) return state;
    if (typeof handler === "function") return handler(state, event, world);
    const { name, data, message } = event.data as Partial<TraceData["log"] & TraceData["send"]>;
    const part = handler[name ?? message!.type];
    return part ? part(state, data ?? message, event, world) : state;
  };
  if (byKind.size === 0 && step) return step;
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

/** What a promise is called, whether it is made, and what it takes for granted. */
export type InvariantInfo = Omit<Monitor, "start" | "observe" | "check"> & {
  readonly assumes?: readonly Assumption[];
};

/** What a promise remembers, and how it stands. */
interface Checked<M> {
  readonly state: M;
  readonly result: CheckResult;
}

/**
 * The vocabulary of a protocol whose nodes note what stands in `N` and send messages `S`.
 *
 * A promise holds until something gives back a violation. From then on it is broken, and its judge rests.
 */
export function defineChecks<
  N extends LogEvents = Record<never, never>,
  S extends Message = never,
>() {
  function defineInvariant<M>({
    start,
    on = {},
    step,
    assumes = [],
    ...card
  }: InvariantInfo & Fold<M, M | Violation, N, S>): Monitor {
    const after = stepwise<M>(on as never, step);
    const monitor: Monitor<Checked<M>> = {
      ...card,
      start: (world) => ({ state: start(world), result: HOLDS }),
      observe(checked, view, world) {
        if (checked.result !== HOLDS) return checked;
        const state = after(checked.state, view, world);
        if (state === checked.state) return checked;
        return state instanceof Violation
          ? { ...checked, result: state.result }
          : { state, result: HOLDS };
      },
      check: ({ result }) => result,
    };
    return assumes.length === 0 ? monitor : assuming(monitor, ...assumes);
  }

  function defineMetric<M>({
    on = {},
    step,
    ...metric
  }: Omit<VisualMetric<M>, "observe"> & Fold<M, M, N, S>): VisualMetric<M> {
    return { ...metric, observe: stepwise<M>(on as never, step) as VisualMetric<M>["observe"] };
  }

  /** For what may hold again, or is told and broke no promise: `judge` says how it stands. */
  function defineMonitor<M>({
    on = {},
    step,
    ...monitor
  }: Omit<Monitor<M>, "observe"> & Fold<M, M, N, S>): Monitor<M> {
    return { ...monitor, observe: stepwise<M>(on as never, step) as Monitor<M>["observe"] };
  }

  /** What several of them remember alike, as a fold to be called with each step. */
  function follow<M>(on: Handlers<M, M, N, S>): Monitor<M>["observe"] {
    return stepwise<M>(on as never, undefined) as Monitor<M>["observe"];
  }

  return { defineInvariant, defineMonitor, defineMetric, follow };
}

/** A meter that only draws the world as it is. It remembers the last event, because figures are drawn anew only when a memory has changed. */
export function picture(id: string, draw: (world: World) => Figure | null): VisualMetric<EventId> {
  return {
    id,
    start: () => 0,
    observe: (_, __, world) => world.lastEvent,
    read: () => [],
    figure: (_, world) => draw(world),
  };
}
