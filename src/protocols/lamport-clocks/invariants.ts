/**
 * What must hold of logical clocks and of the order that they make. Happened-before is the simulator's own: which event follows which on
 * a process, and which receipt belongs to which sending, is read from the trace and not from what processes say of it.
 */
import {
  defineChecks,
  withoutEntry,
  logEventMatcher,
  violated,
  type EventId,
  type NodeId,
  type StepView,
  type TraceEvent,
  type Violation,
} from "#sdk";
import { nameOf } from "./clock.ts";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";
import { keyOf, type ProcessMessage, type Update } from "./messages.ts";

const isLogEvent = logEventMatcher<typeof logEvents>();
const { defineInvariant } = defineChecks<typeof logEvents, ProcessMessage>();

// ── The clock condition ───────────────────────────────────────────────────────────────────────────────────────

interface Stamp {
  readonly clock: number;
  readonly event: EventId;
}

/** An event of a process with what its clock showed, and the sending that a receipt belongs to. */
interface ClockEvent extends Stamp {
  readonly node: NodeId;
  readonly sent: { readonly by: NodeId; readonly clock: number; readonly event: EventId } | null;
}

/** The local events, sendings and receipts of a step, in order. The copies of one multicast are one event. */
function clockEvents({ events }: StepView): ClockEvent[] {
  const found: ClockEvent[] = [];
  let delivered: (TraceEvent & { type: "deliver" }) | null = null;
  let sent = false;
  for (const event of events) {
    if (event.node === null) continue;
    const local = isLogEvent(event, "local");
    if (local) found.push({ node: event.node, event: event.id, ...local.data, sent: null });
    else if (event.type === "deliver") delivered = event;
    else if (event.type === "log" && delivered) {
      const receipt = isLogEvent(event, "merged") ?? isLogEvent(event, "ticked");
      if (!receipt) continue;
      const { clock } = delivered.data.message as ProcessMessage;
      found.push({
        ...{ node: event.node, event: delivered.id },
        clock: receipt.data.clock,
        sent: { by: delivered.peer!, clock, event: delivered.cause },
      });
    } else if (event.type === "send" && !sent) {
      sent = true;
      const { clock } = event.data.message as ProcessMessage;
      found.push({ node: event.node, event: event.id, clock, sent: null });
    }
  }
  return found;
}

/** What is wrong with an event's stamp, given the event before it on its process: Lamport's C1 and C2. */
function checkTimestamp(event: ClockEvent, before: Stamp | undefined): Violation | null {
  const { node, clock, sent } = event;
  if (before && clock <= before.clock)
    return violated({
      ...verdicts.clockWentBack(node, before.clock, clock),
      nodes: [node],
      events: [before.event, event.event],
    });
  if (sent && clock <= sent.clock)
    return violated({
      ...verdicts.receivedBeforeSent(sent, node, clock),
      nodes: [sent.by, node],
      events: [sent.event, event.event],
    });
  return null;
}

/**
 * a → b implies C(a) < C(b): for neighbours on one process (C1) and for a message's two ends (C2), and so for all. It remembers the last
 * event of each process.
 */
export const clockCondition = defineInvariant<ReadonlyMap<NodeId, Stamp>>({
  ...invariantInfo.clockCondition,
  start: () => new Map(),
  step(before, step) {
    const events = clockEvents(step);
    if (events.length === 0) return before;
    const last = new Map(before);
    for (const event of events) {
      const wrong = checkTimestamp(event, last.get(event.node));
      if (wrong) return wrong;
      last.set(event.node, { clock: event.clock, event: event.event });
    }
    return last;
  },
});

// ── The list ──────────────────────────────────────────────────────────────────────────────────────────────────

/** An update as it was applied. */
interface Applied extends Update {
  readonly by: NodeId;
  readonly event: EventId;
}

interface Lists {
  /** What was first applied at each place from `from` on. */
  readonly agreed: readonly Applied[];
  readonly from: number;
  /** How many each process has applied. */
  readonly counts: ReadonlyMap<NodeId, number>;
}

/** Everybody applies the same updates in the same order. */
export const sameOrder = defineInvariant<Lists>({
  ...invariantInfo.sameOrder,
  start: ({ nodes }) => ({
    agreed: [],
    from: 0,
    counts: new Map(nodes.map(({ spec }) => [spec.id, 0])),
  }),
  on: {
    log: {
      applied({ agreed, from, counts }, { ts, origin, number }, { id, node }) {
        const position = counts.get(node)!;
        const update = { ts, origin, number, by: node, event: id };
        const first = agreed[position - from] ?? update;
        if (first.origin !== origin || first.number !== number)
          return disagreement(first, update, position + 1);
        const now = new Map(counts).set(node, position + 1);
        // What everybody has applied is settled.
        const settled = Math.min(...now.values());
        return {
          agreed: (first === update ? [...agreed, update] : agreed).slice(settled - from),
          from: settled,
          counts: now,
        };
      },
    },
  },
});

function disagreement(first: Applied, second: Applied, position: number): Violation {
  const [one, other] = [nameOf(first), nameOf(second)];
  return violated({
    ...verdicts.differentOrder(position, one, first.by, other, second.by),
    nodes: [first.by, second.by],
    events: [first.event, second.event].toSorted((a, b) => a - b),
  });
}

// ── Causes first ──────────────────────────────────────────────────────────────────────────────────────────────

/** How many updates of each process. */
type Counts = ReadonlyMap<NodeId, number>;

interface Causes {
  /** What each process has got, by origin. */
  readonly got: ReadonlyMap<NodeId, Counts>;
  /** What the maker of each update had when it made it, by origin and number. */
  readonly knew: ReadonlyMap<string, Counts>;
  /** What each process has applied. */
  readonly applied: ReadonlyMap<NodeId, Counts>;
}

function withRaisedCount(all: ReadonlyMap<NodeId, Counts>, node: NodeId, of: NodeId, to: number) {
  const counts = new Map(all.get(node));
  if (to > (counts.get(of) ?? 0)) counts.set(of, to);
  return new Map(all).set(node, counts);
}

/** An update whose maker had got another one before it made it is applied after that one. */
export const causesFirst = defineInvariant<Causes>({
  ...invariantInfo.causesFirst,
  start: () => ({ got: new Map(), knew: new Map(), applied: new Map() }),
  on: {
    deliver: {
      Multicast(state, { update: { origin, number } }, { node }) {
        // One that came too early is not taken; it comes again.
        if (number !== (state.got.get(node)?.get(origin) ?? 0) + 1) return state;
        return { ...state, got: withRaisedCount(state.got, node, origin, number) };
      },
    },
    log: {
      made: (state, made, { node }) => ({
        ...state,
        knew: new Map(state.knew).set(keyOf(made), state.got.get(node) ?? new Map()),
        got: withRaisedCount(state.got, node, made.origin, made.number),
      }),
      applied(state, update, { id, node }, { nodes }) {
        const { origin, number } = update;
        const has = state.applied.get(node);
        for (const [cause, count] of state.knew.get(keyOf(update)) ?? [])
          if ((has?.get(cause) ?? 0) < count)
            return causalityViolation({ ...update, by: node, event: id }, cause, count);
        const applied = withRaisedCount(state.applied, node, origin, number);
        const everywhere = nodes.every(
          ({ spec }) => (applied.get(spec.id)?.get(origin) ?? 0) >= number,
        );
        const knew = everywhere ? withoutEntry(state.knew, keyOf(update)) : state.knew;
        return { ...state, applied, knew };
      },
    },
  },
});

function causalityViolation(update: Applied, cause: NodeId, count: number): Violation {
  const { by, origin, event } = update;
  const name = nameOf(update);
  return violated({
    ...verdicts.effectBeforeCause(origin, count, cause, name, by),
    nodes: [by, origin, cause],
    events: [event],
  });
}
