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
import { assuming, type Assumption } from "../kernel/assumptions.ts";
import type { Message, NodeId } from "../kernel/behavior.ts";
import type { Figure } from "../sdk/view/figure.ts";
import { HOLDS, type Finding, type Monitor, type StepView } from "../kernel/monitor.ts";
import type { VisualMeter } from "../sdk/view/visual-meter.ts";
import type { EventId, TraceData, TraceEvent, TraceEventOf, TraceKind } from "../kernel/trace.ts";
import type { World } from "../kernel/world.ts";
import type { AboutOf, Notes } from "./notes.ts";

/** A broken promise, given back in place of a memory. */
export class Violation {
  constructor(readonly finding: Finding) {}
}

/** A violation that broke no promise, and why. */
export function excused(finding: Finding, reason: string): Finding {
  return {
    ...finding,
    verdict: "unknown",
    simple: `${finding.simple} ${reason}`,
    expert: `${finding.expert} ${reason}`,
  };
}

/** What broke a promise: a sentence for each reader, and the nodes and trace events that prove it. Event 0 is none. */
export type Proof = Required<Pick<Finding, "simple" | "expert" | "nodes" | "events">>;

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
export type Happened<K extends TraceKind> = TraceEventOf<K> &
  (K extends OfNobody ? unknown : { readonly node: NodeId }) &
  (K extends OfMessage ? { readonly peer: NodeId } : unknown);

type On<M, R, K extends TraceKind> = (memory: M, event: Happened<K>, world: World) => R;

/** For one note, or one type of message: `about` is what the note tells, or the message. */
type OnPart<M, R, K extends TraceKind, A> = (
  memory: M,
  about: A,
  event: Happened<K>,
  world: World,
) => R;

type OnMessages<M, R, K extends TraceKind, S extends Message> = {
  readonly [T in S["type"]]?: OnPart<M, R, K, Extract<S, { readonly type: T }>>;
};

/** What becomes of a memory, by the kind of event; by the notes' names and the messages' types where only some concern it. */
type Handlers<M, R, N extends Notes, S extends Message> = {
  readonly [K in Exclude<TraceKind, "note" | OfMessage>]?: On<M, R, K>;
} & {
  readonly [K in OfMessage]?: On<M, R, K> | OnMessages<M, R, K, S>;
} & {
  readonly note?: { readonly [K in keyof N]?: OnPart<M, R, "note", AboutOf<N[K]>> };
};

/** A memory over the run. A fold that has nothing new to remember gives back the very same one: that costs nothing. */
interface Fold<M, R, N extends Notes, S extends Message> {
  readonly start: (world: World) => M;
  readonly on?: Handlers<M, R, N, S>;
  /** What becomes of it by the step as a whole, after its events. */
  readonly step?: (memory: M, step: StepView, world: World) => R;
}

type Called<M> = (memory: M, ...about: readonly unknown[]) => M | Violation;

function stepwise<M>(
  handlers: Partial<Readonly<Record<TraceKind, Called<M> | Readonly<Record<string, Called<M>>>>>>,
  step: ((memory: M, step: StepView, world: World) => M | Violation) | undefined,
): (memory: M, view: StepView, world: World) => M | Violation {
  const byKind = new Map(Object.entries(handlers));
  const after = (memory: M, event: TraceEvent, world: World): M | Violation => {
    const handler = byKind.get(event.kind);
    if (handler === undefined) return memory;
    if (typeof handler === "function") return handler(memory, event, world);
    const { note, about, message } = event.data as Partial<TraceData["note"] & TraceData["send"]>;
    const part = handler[note ?? message!.type];
    return part ? part(memory, about ?? message, event, world) : memory;
  };
  if (byKind.size === 0 && step) return step;
  return (memory, view, world) => {
    let next = memory;
    for (const event of view.events) {
      const now = after(next, event, world);
      if (now instanceof Violation) return now;
      next = now;
    }
    return step ? step(next, view, world) : next;
  };
}

/** What a promise is called, whether it is made, and what it takes for granted. */
export type Card = Omit<Monitor, "start" | "observe" | "judge"> & {
  readonly assumes?: readonly Assumption[];
};

/** What a promise remembers, and how it stands. */
interface Judged<M> {
  readonly memory: M;
  readonly finding: Finding;
}

/**
 * The vocabulary of a protocol whose nodes note what stands in `N` and send messages `S`.
 *
 * A promise holds until something gives back a violation. From then on it is broken, and its judge rests.
 */
export function judging<N extends Notes = Record<never, never>, S extends Message = never>() {
  function promise<M>({
    start,
    on = {},
    step,
    assumes = [],
    ...card
  }: Card & Fold<M, M | Violation, N, S>): Monitor {
    const after = stepwise<M>(on as never, step);
    const monitor: Monitor<Judged<M>> = {
      ...card,
      start: (world) => ({ memory: start(world), finding: HOLDS }),
      observe(judged, view, world) {
        if (judged.finding !== HOLDS) return judged;
        const memory = after(judged.memory, view, world);
        if (memory === judged.memory) return judged;
        return memory instanceof Violation
          ? { ...judged, finding: memory.finding }
          : { memory, finding: HOLDS };
      },
      judge: ({ finding }) => finding,
    };
    return assumes.length === 0 ? monitor : assuming(monitor, ...assumes);
  }

  function meter<M>({
    on = {},
    step,
    ...meter
  }: Omit<VisualMeter<M>, "observe"> & Fold<M, M, N, S>): VisualMeter<M> {
    return { ...meter, observe: stepwise<M>(on as never, step) as VisualMeter<M>["observe"] };
  }

  /** For what may hold again, or is told and broke no promise: `judge` says how it stands. */
  function monitor<M>({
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

  return { promise, monitor, meter, follow };
}

/** A meter that only draws the world as it is. It remembers the last event, because figures are drawn anew only when a memory has changed. */
export function picture(id: string, draw: (world: World) => Figure | null): VisualMeter<EventId> {
  return {
    id,
    start: () => 0,
    observe: (_, __, world) => world.lastEvent,
    read: () => [],
    figure: (_, world) => draw(world),
  };
}
