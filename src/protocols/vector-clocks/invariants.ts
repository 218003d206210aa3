/**
 * The strong clock condition: VC(e) < VC(f) if and only if e happened before f. Happened-before is computed from the
 * trace by its definition (Lamport 1978), not from the clocks.
 */
import {
  defineChecks,
  disksSurvive,
  formatSeconds,
  join,
  violated,
  type EventId,
  type MessageId,
  type NodeId,
  type TraceEvent,
  type World,
} from "#sdk";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";
import type { StampedEvent, Letter } from "./machine.ts";
import { isLess, formatVector } from "./vector.ts";

/** An event's causal history, stored as the latest event in it from each process. */
type Past = Readonly<Record<NodeId, EventId>>;
type Occurrence = Pick<TraceEvent, "id" | "time" | "message"> & { readonly node: NodeId };

interface Order {
  /** The events to compare a new one with: recent ones, each process's latest, and sends still in flight. */
  readonly recent: readonly (StampedEvent & Occurrence)[];
  readonly last: Readonly<Record<NodeId, Past>>;
  /** The causal history of each message in flight. */
  readonly sent: ReadonlyMap<MessageId, Past>;
  /** The latest delivery. */
  readonly delivered: Pick<TraceEvent, "id" | "message">;
}

const RECENT = 40;

/** Adds an event, or reports that its vector misorders it. For a receive, `sendPast` is the send's causal history. */
function checkEvent(
  order: Order,
  { event, vector }: StampedEvent,
  { id, node, time, message }: Occurrence,
  { packets }: World,
  sendPast: Past = {},
) {
  const past = { ...join(order.last[node] ?? {}, sendPast), [node]: id };
  const now = { event, vector, id, node, time, message };
  for (const before of order.recent) {
    const precedes = (past[before.node] ?? 0) >= before.id;
    if (isLess(before.vector, vector) === precedes && !isLess(vector, before.vector)) continue;
    const [e, f] = [before, now].map((one) => `${one.node}’s event at ${formatSeconds(one.time)}`);
    const [u, v] = [before, now].map((one) => formatVector(one.vector));
    return violated({
      ...verdicts.wrongOrder(precedes, e!, f!, u!, v!),
      nodes: [...new Set([before.node, node])],
      events: [before.id, id],
    });
  }
  const last = { ...order.last, [node]: past };
  const sent = new Map([...order.sent].filter(([letter]) => packets.has(letter)));
  return {
    ...order,
    recent: [...order.recent, now].filter(
      (old, i, all) =>
        i >= all.length - RECENT ||
        old.id === last[old.node]![old.node] ||
        packets.has(old.message),
    ),
    last,
    sent: sent.set(message, past),
  };
}

export const strongClockCondition = defineChecks<typeof logEvents, Letter>().defineInvariant<Order>(
  {
    ...invariantInfo.strongClockCondition,
    assumes: [disksSurvive],
    start: () => ({ recent: [], last: {}, sent: new Map(), delivered: { id: 0, message: 0 } }),
    on: {
      send: { Letter: checkEvent },
      duplicate: (order, { message, data }) => ({
        ...order,
        sent: new Map(order.sent).set(message, order.sent.get(data.of)!),
      }),
      deliver: (order, delivered) => ({ ...order, delivered }),
      log: {
        local: checkEvent,
        received(order, data, event, world) {
          const { id, message } = order.delivered;
          return checkEvent(order, data, { ...event, id }, world, order.sent.get(message));
        },
      },
    },
  },
);
