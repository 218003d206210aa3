/**
 * What vector clocks promise: VC(e) < VC(f) exactly if e happened before f. What happened before what is read from the trace, by its
 * definition (Lamport 1978), and not from the clocks.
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
import type { Dated, Letter } from "./machine.ts";
import { isLess, formatVector } from "./vector.ts";

/** Of each process the last event that happened before another one, or is it. Those before that one did, too. */
type Past = Readonly<Record<NodeId, EventId>>;
type Happened = Pick<TraceEvent, "id" | "time" | "message"> & { readonly node: NodeId };

interface Order {
  /** A new event is compared with these: the last events, each process’s latest, and the sends of letters in flight. */
  readonly recent: readonly (Dated & Happened)[];
  readonly last: Readonly<Record<NodeId, Past>>;
  /** The pasts of the sendings whose letters are on their way. */
  readonly sent: ReadonlyMap<MessageId, Past>;
  /** What was delivered last. */
  readonly delivered: Pick<TraceEvent, "id" | "message">;
}

const RECENT = 40;

/** Adds an event, unless its clock and an earlier one's lie. `sending`: the past of the letter that it receives. */
function happen(
  order: Order,
  { event, vector }: Dated,
  { id, node, time, message }: Happened,
  { packets }: World,
  sending: Past = {},
) {
  const past = { ...join(order.last[node] ?? {}, sending), [node]: id };
  const now = { event, vector, id, node, time, message };
  for (const before of order.recent) {
    const led = (past[before.node] ?? 0) >= before.id;
    if (isLess(before.vector, vector) === led && !isLess(vector, before.vector)) continue;
    const [e, f] = [before, now].map((one) => `${one.event} at ${formatSeconds(one.time)}`);
    const [u, v] = [before, now].map((one) => formatVector(one.vector));
    return violated({
      ...verdicts.wrongOrder(led, e!, f!, u!, v!),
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
      send: { Letter: happen },
      duplicate: (order, { message, data }) => ({
        ...order,
        sent: new Map(order.sent).set(message, order.sent.get(data.of)!),
      }),
      deliver: (order, delivered) => ({ ...order, delivered }),
      log: {
        local: happen,
        received(order, data, event, world) {
          const { id, message } = order.delivered;
          return happen(order, data, { ...event, id }, world, order.sent.get(message));
        },
      },
    },
  },
);
