/**
 * A queue between those who have work and those who do it. A producer's job is the broker's from the moment at which it is on disk and
 * acknowledged; it stays the broker's until a worker acknowledges that it is done. What is handed out is not taken away: it is invisible to
 * others for the visibility timeout, and a node that has not acknowledged it by then has lost it to the next who asks. So every job is done at
 * least once, and sometimes twice. A job that comes back too often is put aside into a dead-letter queue, and a full queue takes no more.
 *
 * This variant receives as Amazon SQS does (long polling, a receipt handle for each receive, `maxReceiveCount`) and is bounded as RabbitMQ
 * is (`max-length` with `reject-publish`). Everything is on disk before it is answered; only the requests that wait are in memory.
 */
import { listProtocol, type Received, type BootEvent } from "#sdk";
import type {
  ConsumerAck,
  PublisherAck,
  PublisherNack,
  QueueMessage,
  SendMessage,
} from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as state from "./state.ts";
import { exhausted, firstDue, nextOffer, type BrokerContext, type StoredMessage } from "./state.ts";

const builder = listProtocol<
  BrokerContext,
  typeof logEvents,
  QueueMessage,
  Exclude<QueueMessage, PublisherAck>
>()({
  guards: {
    "backpressure: full": (broker) =>
      broker.settings.rules[state.BACKPRESSURE] !== false && state.isFull(broker),
    "out of memory": ({ queue, config }) => queue.length >= config.memory,
    "the latest receipt": (broker, ack: ConsumerAck) => state.acknowledged(broker, ack) !== null,
    "dead-letter: received too often": (broker) => exhausted(broker) !== null,
    "a job is ready and a worker asks": (broker, input: state.ClockInput) =>
      nextOffer(broker, input) !== null,
    "something is in flight": (broker) => firstDue(broker) !== null,
    "nothing is in flight": (broker) => firstDue(broker) === null,
  },
  delays: {
    visibilityTimeout: (broker, _, { monotonic }) =>
      Math.max(1, (firstDue(broker) ?? 0) - monotonic),
    recovery: ({ config }) => config.recovery,
  },
});
const { assign, log, send } = builder;

const persist = builder.persist(({ queue, dead, next }) => ({ queue, dead, next }));

/** Answers a producer. */
const reply = (type: "basic.ack" | "basic.nack") =>
  builder.reply(
    (_, { body }: Received<SendMessage>) =>
      ({ type, job: body.id }) as PublisherAck | PublisherNack,
  );

/** What became of a job that was sent. */
const logSent = (outcome: "accepted" | "rejected" | "fell-over") =>
  log(outcome, ({ queue }, { from, body }: Received<SendMessage>) => ({
    job: body.id,
    from,
    depth: queue.length,
  }));

const sizes = ({ queue, dead }: BrokerContext) => ({ depth: queue.length, dead: dead.length });

const idsOf = (messages: readonly StoredMessage[]) =>
  messages.map(({ body }) => body.id).join(", ");

const moveToDeadLetter = {
  guard: "dead-letter: received too often",
  actions: [
    log("dead-lettered", (broker) => {
      const { body, receiveCount } = exhausted(broker)!;
      return { job: body.id, poison: body.poison, receives: receiveCount };
    }),
    assign(state.deadLetter),
    persist,
  ],
} as const;

const deliverNext = {
  guard: "a job is ready and a worker asks",
  target: "watching",
  // Message and note are computed from what the queue is before it has been handed out.
  actions: [
    send((broker, input: state.ClockInput) => {
      const { worker, messages } = nextOffer(broker, input)!;
      const deliveries = messages.map((message) => state.deliveryOf(message, broker.settings));
      return { to: worker, message: { type: "ReceiveMessageResult", messages: deliveries } };
    }),
    log("handed-out", (broker, input: state.ClockInput) => {
      const { worker, messages } = nextOffer(broker, input)!;
      return {
        worker,
        jobs: idsOf(messages),
        count: messages.length,
        receives: Math.max(...messages.map(({ receiveCount }) => receiveCount)),
        again: messages.filter(({ receiveCount }) => receiveCount > 1).length,
        noAck: !state.waitsForAck(broker.settings),
      };
    }),
    assign(state.deliver),
    persist,
  ],
} as const;

/** The broker. `config` of its node is `BrokerConfig`. */
export const brokerNode = builder.machine({
  id: "broker",
  context: ({ input }) => state.initialContext(input),
  // What it has written before tells a restart from the first start.
  entry: log("woke", (broker, { input }: BootEvent) =>
    Object.keys(input.disk).length === 0 ? null : sizes(broker),
  ),
  initial: "serving",
  states: {
    serving: {
      initial: "idle",
      on: {
        SendMessage: [
          { guard: "backpressure: full", actions: [reply("basic.nack"), logSent("rejected")] },
          { guard: "out of memory", target: "fallen", actions: logSent("fell-over") },
          { actions: [assign(state.accept), persist, reply("basic.ack"), logSent("accepted")] },
        ],
        ReceiveMessage: { actions: assign(state.addPoll) },
        ConnectionClosed: { actions: assign(state.dropPolls) },
        "basic.ack": [
          {
            guard: "the latest receipt",
            target: ".idle",
            actions: [
              assign(state.remove),
              persist,
              log("deleted", ({ queue }, { job, from }) => ({
                job,
                worker: from,
                left: queue.length,
              })),
            ],
          },
          {
            actions: log("acked-in-vain", ({ queue, dead }, ack: Received<ConsumerAck>) => {
              const has = ({ body }: StoredMessage) => body.id === ack.job;
              const why = queue.some(has) ? "again" : dead.some(has) ? "dead" : "gone";
              return { job: ack.job, worker: ack.from, why };
            }),
          },
        ],
      },
      states: {
        idle: {
          always: [
            moveToDeadLetter,
            deliverNext,
            { guard: "something is in flight", target: "watching" },
          ],
        },
        watching: {
          always: [
            moveToDeadLetter,
            { ...deliverNext, reenter: true },
            { guard: "nothing is in flight", target: "idle" },
          ],
          after: {
            visibilityTimeout: {
              target: "watching",
              reenter: true,
              actions: [
                log("visible-again", (broker, input: state.ClockInput) => {
                  const back = state.due(broker, input);
                  const workers = new Set(back.map(({ receiver }) => receiver!));
                  return back.length === 0
                    ? null
                    : { jobs: idsOf(back), count: back.length, workers: [...workers].join(", ") };
                }),
                assign(state.requeueExpired),
                persist,
              ],
            },
          },
        },
      },
    },
    fallen: {
      entry: assign(() => ({ polls: [] })),
      after: { recovery: { target: "serving", actions: log("woke", sizes) } },
    },
  },
});
