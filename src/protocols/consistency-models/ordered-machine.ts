/**
 * A replica of the strong and of the sequential store (Attiya & Welch 1994). Operations are broadcast in one total order: their replica
 * submits them to the sequencer, which numbers them; every replica delivers them in the order of numbers, and the one that had asked answers
 * its client when it delivers the operation itself.
 *
 * **Strong**: reads and writes are ordered. **Sequential**: writes alone; a read is answered at once from the copy at hand.
 *
 * The sequencer is fixed and keeps its log on disk. While it is down nobody's operation is ordered; a group that elects another one is the
 * subject of the lessons on consensus. What is lost is sent again: by the client as far as the sequencer, by the sequencer from there on.
 */
import {
  describeOperation,
  listProtocol,
  ruleOn,
  type ClientReply,
  type ClientRequest,
  type BootEvent,
} from "#sdk";
import type { Entry, Ordered, Submit, ReplicaMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as order from "./order.ts";
import { unacknowledged, type OrderContext } from "./order.ts";
import { answering, isRead, ORDERED_READS, replyTo, requestGuards, TOTAL_ORDER } from "./store.ts";

const isEarly = ({ delivered }: OrderContext, { entries }: Ordered) =>
  entries[0]!.index > delivered + 1;

const builder = listProtocol<
  OrderContext,
  typeof logEvents,
  ReplicaMessage | ClientRequest | ClientReply
>()({
  guards: {
    ...requestGuards,
    "a read that need not be ordered": (replica, request: ClientRequest) =>
      isRead(replica, request) &&
      (replica.config.store === "sequential" || !ruleOn(replica, ORDERED_READS)),
    "is the sequencer": order.isSequencer,
    "has a number": ({ ordered }, { client, op }: Submit) => op <= (ordered[client] ?? 0),
    "delivered before": ({ delivered }, { entries }: Ordered) =>
      entries.every(({ index }) => index <= delivered),
    "total-order: its turn has not come": (replica, ordered: Ordered) =>
      ruleOn(replica, TOTAL_ORDER) && isEarly(replica, ordered),
    "before its turn": isEarly,
    "somebody has not delivered all": ({ log }) => log.length > 0,
    "everybody has delivered all": ({ log }) => log.length === 0,
    "own operation under way": ({ pending }) => pending !== null,
    "own operation delivered": ({ pending }) => pending === null,
  },
  delays: {
    resend: ({ config }) => config.resend,
    patience: ({ config }) => config.timeout,
  },
});
const { broadcast, assign, log, restart, send, sendEach } = builder;

const persist = builder.persist(order.orderOnDisk);
const reply = send(replyTo);
/** After entries have been delivered. */
const replies = sendEach(order.repliesDue);
const receive = assign(order.receive);

const acknowledge = send(({ config, delivered }) => ({
  to: config.sequencer,
  message: { type: "Delivered", upTo: delivered },
}));

const nameOf = ({ client, operation }: Entry): string =>
  `${client} ${describeOperation(operation)}`;

/** After an operation has been given its number. */
const announce = [
  persist,
  log("ordered", ({ log }) => {
    const entry = log.at(-1)!;
    return { index: entry.index, what: nameOf(entry) };
  }),
  broadcast(({ peers, log }) => ({
    to: peers,
    message: { type: "Ordered", entries: log.slice(-1) },
  })),
] as const;

/** Before it is received. */
const early = (replica: OrderContext, { entries }: Ordered) => {
  const { index } = entries[0]!;
  return { index, what: nameOf(entries[0]!), missing: order.missingBefore(replica, index) };
};

const sendAgain = [
  log("entries-again", (replica) => {
    const gone = unacknowledged(replica);
    if (gone.length === 0) return null;
    return {
      to: gone.map(({ to }) => to),
      from: Math.min(...gone.map(({ message }) => message.entries[0]!.index)),
    };
  }),
  sendEach(unacknowledged),
  assign(({ last }) => ({ looked: last })),
] as const;

/** A replica of the strong or the sequential store. `config` of its node is `ReplicaConfig`. */
export const orderedReplica = builder.machine({
  id: "replica",
  context: ({ input }) => order.initialOrderContext(input),
  entry: log("woke-in-order", ({ delivered }, { input }: BootEvent) =>
    "delivered" in input.disk ? { delivered } : null,
  ),
  initial: "settled",
  on: {
    ClientRequest: [
      { guard: "older than answered" },
      { guard: "answered before", actions: reply },
      {
        guard: "a read that need not be ordered",
        actions: [
          assign((replica, request) => ({
            ...answering(replica, request),
            pending: null,
          })),
          persist,
          reply,
        ],
      },
      {
        guard: "is the sequencer",
        actions: [
          assign((replica, { from, op, operation }) =>
            order.order(replica, replica.id, { client: from, op, operation }),
          ),
          ...announce,
          replies,
        ],
      },
      {
        actions: [
          assign((_, { from }) => ({ pending: from })),
          send(({ config }, { from, op, operation }) => ({
            to: config.sequencer,
            message: { type: "Submit", client: from, op, operation },
          })),
          // Its client is still there.
          restart("patience"),
        ],
      },
    ],
    Submit: [
      { guard: "has a number" },
      {
        actions: [
          assign((replica, submit) => order.order(replica, submit.from, submit)),
          ...announce,
        ],
      },
    ],
    Ordered: [
      { guard: "delivered before", actions: acknowledge },
      {
        guard: "total-order: its turn has not come",
        actions: [log("waits", early), receive],
      },
      {
        guard: "before its turn",
        actions: [log("out-of-turn", early), receive, persist, replies],
      },
      {
        actions: [
          receive,
          persist,
          log("delivered", ({ latest, delivered }) =>
            latest.length === 0 ? null : { what: latest.map(nameOf), upTo: delivered },
          ),
          replies,
          acknowledge,
        ],
      },
    ],
    Delivered: { actions: [assign(order.learnDelivered), persist] },
  },
  states: {
    settled: {
      always: [
        { guard: "somebody has not delivered all", target: "spreading" },
        { guard: "own operation under way", target: "waiting" },
      ],
    },
    waiting: {
      always: { guard: "own operation delivered", target: "settled" },
      after: { patience: { target: "settled", actions: assign(() => ({ pending: null })) } },
    },
    spreading: {
      always: { guard: "everybody has delivered all", target: "settled" },
      after: { resend: { target: "spreading", reenter: true, actions: sendAgain } },
    },
  },
});
