/** The register's guarantee, and the theorems of the hybrid logical clock paper. */
import {
  defineChecks,
  readClock,
  violated,
  checkedUnless,
  type EventId,
  type InvariantInfo,
  type NodeId,
  type StepView,
  type TraceEvent,
  type Violation,
  type World,
} from "#sdk";
import { compare, physicalTime, formatHLC, START, type HLC } from "./clock.ts";
import { invariantInfo, verdicts } from "./text.ts";
import { afterStep, NOTHING_KNOWN, type Knowledge } from "./lost-updates.ts";
import type { StoreMessage } from "./messages.ts";
import { HYBRID_CLOCK } from "./state.ts";
import { REPLICA } from "./selectors.ts";

const { defineInvariant } = defineChecks();

// ── Lost updates ──────────────────────────────────────────────────────────────────────────────────────────────

/** An acknowledged write never loses to a write that its client already knew about. */
export const noLostUpdate = defineInvariant<Knowledge>({
  ...invariantInfo.noLostUpdate,
  start: () => NOTHING_KNOWN,
  missed: ({ missed }) => missed,
  step(before, step, world) {
    const knowledge = afterStep(before, step, world);
    const loss = knowledge.lost.find(({ knew }) => knew);
    if (!loss) return knowledge;
    const { later, earlier, node, event } = loss;
    const [by, op] = later.split(" ") as [string, string];
    const [other, otherOp] = earlier.split(" ") as [string, string];
    const acknowledgment = knowledge.acknowledged.get(later) ?? 0;
    return violated({
      ...verdicts.lostUpdate(by, other, node, op, otherOp),
      nodes: [...new Set([by, other, node])],
      events: [event, acknowledgment].toSorted((a, b) => a - b),
    });
  },
});

// ── Timestamps of events ──────────────────────────────────────────────────────────────────────────────────────

interface Stamp {
  readonly at: HLC;
  readonly event: EventId;
}

/** A send or receive event at a replica, with its timestamp. */
interface StampedEvent extends Stamp {
  readonly node: NodeId;
  /** The received message, or null if there is none or it has no timestamp. */
  readonly message: { readonly at: HLC; readonly from: NodeId; readonly sending: EventId } | null;
  /** Whether the hybrid clock was just turned on, in which case the event isn't checked. */
  readonly fresh: boolean;
}

function clockIn(data: Readonly<Record<string, unknown>>): HLC {
  return { l: Number(data["l"]), c: Number(data["c"]) };
}

/** Returns a step's receive and send events, in order. All messages sent in one step count as one event. */
function stampedEvents({ events, node }: StepView): StampedEvent[] {
  if (node?.spec.kind !== REPLICA) return [];
  const found: StampedEvent[] = [];
  let delivered: (TraceEvent & { type: "deliver" }) | null = null;
  let sent = false;
  for (const event of events) {
    const stamp = (own: Omit<StampedEvent, "node" | "event">): void =>
      void found.push({ node: node.spec.id, event: event.id, ...own });
    if (event.type === "deliver") delivered = event;
    else if (event.type === "send" && !sent) {
      sent = true;
      const { at } = event.data.message as StoreMessage;
      stamp({ at: at!, message: null, fresh: false });
    } else if (event.type === "log") {
      const { name, data = {} } = event.data;
      if (name === "adopted") stamp({ at: clockIn(data), message: null, fresh: true });
      if (name !== "received" && name !== "read-the-clock") continue;
      const { at } = delivered!.data.message as StoreMessage;
      const message = at && { at, from: delivered!.peer!, sending: delivered!.cause };
      stamp({ at: clockIn(data), message, fresh: false });
    }
  }
  return found;
}

interface Clocks {
  /** The last event of each replica. */
  readonly last: ReadonlyMap<NodeId, Stamp>;
  /** The largest error of any replica's clock so far, in ms. This is the run's ε. */
  readonly wrong: number;
}

type Check = (
  event: StampedEvent,
  data: {
    /** The immediate predecessors: the replica's previous event and the message's send event. */
    readonly before: readonly Stamp[];
    readonly pt: number;
    /** True time, in ms. */
    readonly time: number;
    readonly wrong: number;
  },
) => Violation | null;

/** Defines an invariant about every event's timestamp. It's checked only while the hybrid clock is on. */
function timestampInvariant(info: InvariantInfo, check: Check) {
  const monitor = defineInvariant<Clocks>({
    ...info,
    start: () => ({ last: new Map(), wrong: 0 }),
    step(state, step, world) {
      if (step.node === null) return state;
      const wiped = step.events.find(({ type, data }) => type === "restart" && data.wiped);
      const events = stampedEvents(step);
      if (events.length === 0 && !wiped) return state;
      const last = new Map(state.last);
      // A node whose disk was wiped starts over as a new process.
      if (wiped) last.delete(step.node.spec.id);
      const pt = physicalTime(readClock(step.node.clock, world.time));
      const time = physicalTime(world.time);
      const wrong = Math.max(state.wrong, Math.abs(pt - time));
      for (const event of events) {
        const before = predecessorsOf(event, last);
        const broken = isChecked(event, world) && check(event, { before, pt, time, wrong });
        if (broken) return broken;
        last.set(event.node, { at: event.at, event: event.event });
      }
      return { last, wrong };
    },
  });
  return checkedUnless(monitor, ({ settings }) =>
    settings.rules[HYBRID_CLOCK] === false ? "the hybrid clock is off" : null,
  );
}

function isChecked({ fresh }: StampedEvent, { settings }: World): boolean {
  return !fresh && settings.rules[HYBRID_CLOCK] !== false;
}

/** Returns an event's immediate predecessors. A replica's first event follows its initial clock. */
function predecessorsOf({ node, message }: StampedEvent, last: Clocks["last"]): readonly Stamp[] {
  return [
    last.get(node) ?? { at: START, event: 0 },
    ...(message ? [{ at: message.at, event: message.sending }] : []),
  ];
}

function proof({ node, event, message }: StampedEvent, other?: Stamp) {
  return {
    nodes: message ? [message.from, node] : [node],
    events: [other?.event ?? 0, event],
  };
}

/** Theorem 1: if e happened before f, then (l.e, c.e) < (l.f, c.f). Checking immediate predecessors is enough. */
export const clockCondition = timestampInvariant(
  invariantInfo.clockCondition,
  (event, { before }) => {
    const cause = before.find(({ at }) => compare(at, event.at) >= 0);
    if (!cause) return null;
    const [first, then] = [formatHLC(cause.at), formatHLC(event.at)];
    return violated({
      ...verdicts.stampedBeforeCause(event.node, then, first),
      ...proof(event, cause),
    });
  },
);

/**
 * Theorems 2 and 3: pt ≤ l, and l is a reading of some clock at this or an earlier event. If no clock is ever off by
 * more than ε, neither is l. Corollary 1 (l − pt ≤ ε) isn't checked, because setting a clock back breaks its
 * assumption that no event's clock is more than ε behind that of an earlier event.
 */
export const boundedL = timestampInvariant(
  invariantInfo.boundedL,
  (event, { before, pt, time, wrong }) => {
    const { l } = event.at;
    const heard = before.some(({ at }) => at.l === l);
    if (l >= pt && l - time <= wrong && (l === pt || heard)) return null;
    return violated({
      ...verdicts.timeFromNowhere(event.node, l, pt, time, wrong),
      ...proof(event),
    });
  },
);

/** Theorem 4 and Corollary 2: c.f = k only after a causal chain of k events with the same l. */
export const boundedC = timestampInvariant(invariantInfo.boundedC, (event, { before }) => {
  const { l, c } = event.at;
  if (c === 0 || before.some(({ at }) => at.l === l && at.c === c - 1)) return null;
  return violated({ ...verdicts.counterFromNowhere(event.node, c, l), ...proof(event) });
});
