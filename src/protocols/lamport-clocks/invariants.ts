/**
 * The invariants of logical clocks and their total order. Happened-before is computed from the trace, not from the
 * processes' clocks.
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

/** An event with its timestamp. A receive event also refers to its send event. */
interface ClockEvent extends Stamp {
  readonly node: NodeId;
  readonly sent: { readonly by: NodeId; readonly clock: number; readonly event: EventId } | null;
}

/** Returns a step's local, send, and receive events in order. A multicast is one event. */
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
        node: event.node,
        event: delivered.id,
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

/** Checks Lamport's conditions C1 and C2, given the previous event on the same process. */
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
 * Checks that a → b implies C(a) < C(b). It compares consecutive events on a process (C1) and the two ends of each
 * message (C2), and the rest follows by transitivity.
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

// ── Total order ───────────────────────────────────────────────────────────────────────────────────────────────

/** An update as it was applied. */
interface Applied extends Update {
  readonly by: NodeId;
  readonly event: EventId;
}

interface Lists {
  /** The first update that any process applied at each position, starting at `from`. */
  readonly agreed: readonly Applied[];
  readonly from: number;
  /** How many updates each process has applied. */
  readonly counts: ReadonlyMap<NodeId, number>;
}

/** Every process applies the same updates in the same order. */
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
        // Positions that every process has applied need no more checking.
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

/** The number of updates from each process. */
type Counts = ReadonlyMap<NodeId, number>;

interface Causes {
  /** The updates that happened before each process's latest event. */
  readonly past: ReadonlyMap<NodeId, Counts>;
  /** The updates that happened before the sending of each message in flight, by message ID. */
  readonly carried: ReadonlyMap<number, Counts>;
  /** The updates that happened before each update, by origin and number. */
  readonly knew: ReadonlyMap<string, Counts>;
  /** What each process has applied. */
  readonly applied: ReadonlyMap<NodeId, Counts>;
}

function withRaisedCount(all: ReadonlyMap<NodeId, Counts>, node: NodeId, of: NodeId, to: number) {
  const counts = new Map(all.get(node));
  if (to > (counts.get(of) ?? 0)) counts.set(of, to);
  return new Map(all).set(node, counts);
}

const NONE: Counts = new Map();

/** Records what a message carries. A duplicate carries the same as its original. */
function withMessage(state: Causes, id: number, sender: NodeId, original?: number): Causes {
  const counts = state.carried.get(original ?? id) ?? state.past.get(sender) ?? NONE;
  return { ...state, carried: new Map(state.carried).set(id, counts) };
}

/** If one update happened before another, through any chain of messages, every process applies it first. */
export const causesFirst = defineInvariant<Causes>({
  ...invariantInfo.causesFirst,
  start: () => ({ past: new Map(), carried: new Map(), knew: new Map(), applied: new Map() }),
  on: {
    send(state, { node, message, data }) {
      const sent = data.message as ProcessMessage;
      const isNew =
        sent.type === "Multicast" &&
        sent.update.origin === node &&
        sent.update.number > (state.past.get(node)?.get(node) ?? 0);
      if (!isNew) return withMessage(state, message, node);
      const knew = new Map(state.knew).set(keyOf(sent.update), state.past.get(node) ?? NONE);
      const past = withRaisedCount(state.past, node, node, sent.update.number);
      return withMessage({ ...state, knew, past }, message, node);
    },
    duplicate: (state, { node, message, data }) => withMessage(state, message, node, data.of),
    drop: (state, { message }) => ({ ...state, carried: withoutEntry(state.carried, message) }),
    deliver(state, { node, message }) {
      let { past } = state;
      for (const [origin, count] of state.carried.get(message) ?? NONE)
        if (count > (past.get(node)?.get(origin) ?? 0))
          past = withRaisedCount(past, node, origin, count);
      return { ...state, past, carried: withoutEntry(state.carried, message) };
    },
    log: {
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
