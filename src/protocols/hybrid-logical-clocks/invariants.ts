/** What must hold of the register, and of hybrid logical clocks, by the theorems of their paper. */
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

/** A write whose client knew of another one never loses to that other one, once it has been acknowledged. */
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
    const acknowledgement = knowledge.acknowledged.get(later) ?? 0;
    return violated({
      ...verdicts.lostUpdate(by, other, node, op, otherOp),
      nodes: [...new Set([by, other, node])],
      events: [event, acknowledgement].toSorted((a, b) => a - b),
    });
  },
});

// ── Timestamps of events ──────────────────────────────────────────────────────────────────────────────────────

interface Stamp {
  readonly at: HLC;
  readonly event: EventId;
}

/** An event of a replica with its timestamp, the clock’s reading, and the message that it is the receipt of. */
interface StampedEvent extends Stamp {
  readonly node: NodeId;
  /** Null where a message brought none. */
  readonly message: { readonly at: HLC; readonly from: NodeId; readonly sending: EventId } | null;
  /** It begins to count anew: nothing is said of what came before it. */
  readonly fresh: boolean;
}

function clockIn(data: Readonly<Record<string, unknown>>): HLC {
  return { l: Number(data["l"]), c: Number(data["c"]) };
}

/** The receipt and the sending that a step consists of, in order. Messages that go in one step are one event. */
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
  /** The most that any replica’s clock has been wrong by, in ms: the ε of this run so far. */
  readonly wrong: number;
}

type Check = (
  event: StampedEvent,
  data: {
    /** What comes before it immediately: the replica’s last event, and the sending of the message. */
    readonly before: readonly Stamp[];
    readonly pt: number;
    /** True time, in ms. */
    readonly time: number;
    readonly wrong: number;
  },
) => Violation | null;

/** A promise about the timestamp of every event. It is one of hybrid time alone. */
function ofTimestamps(info: InvariantInfo, check: Check) {
  const monitor = defineInvariant<Clocks>({
    ...info,
    start: () => ({ last: new Map(), wrong: 0 }),
    step(state, step, world) {
      if (step.node === null) return state;
      const wiped = step.events.find(({ type, data }) => type === "restart" && data.wiped);
      const events = stampedEvents(step);
      if (events.length === 0 && !wiped) return state;
      const last = new Map(state.last);
      // A node that has lost its disk is somebody new.
      if (wiped) last.delete(step.node.spec.id);
      const pt = physicalTime(readClock(step.node.clock, world.time));
      const time = physicalTime(world.time);
      const wrong = Math.max(state.wrong, Math.abs(pt - time));
      for (const event of events) {
        const before = beforeOf(event, last);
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

/** What comes before an event immediately; before a replica’s first event, its clock as it begins. */
function beforeOf({ node, message }: StampedEvent, last: Clocks["last"]): readonly Stamp[] {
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

/** Theorem 1: e hb f ⇒ (l.e, c.e) < (l.f, c.f), for neighbours, and so for all. */
export const clockCondition = ofTimestamps(invariantInfo.clockCondition, (event, { before }) => {
  const cause = before.find(({ at }) => compare(at, event.at) >= 0);
  if (!cause) return null;
  const [first, then] = [formatHLC(cause.at), formatHLC(event.at)];
  return violated({
    ...verdicts.stampedBeforeCause(event.node, then, first),
    ...proof(event, cause),
  });
});

/**
 * Theorems 2 and 3: pt ≤ l, and l is what some clock has shown at an event before. So where no clock is ever wrong by more than ε, l is not
 * either. Corollary 1, l − pt ≤ ε, takes more for granted: that no event finds its clock more than ε behind one that happened before. A clock
 * that is set back does.
 */
export const boundedL = ofTimestamps(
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

/** Theorem 4 with Corollary 2: c.f = k only behind k events of the same l, each of which happened before the next. */
export const boundedC = ofTimestamps(invariantInfo.boundedC, (event, { before }) => {
  const { l, c } = event.at;
  if (c === 0 || before.some(({ at }) => at.l === l && at.c === c - 1)) return null;
  return violated({ ...verdicts.counterFromNowhere(event.node, c, l), ...proof(event) });
});
