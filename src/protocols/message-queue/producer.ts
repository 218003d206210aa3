/**
 * A producer: has one job after another to be done, and hands each over to the broker. It sends a job until the broker has acknowledged
 * it; only then does it forget it and think of the next. When the queue is full it is told so, waits, and tries again: so the broker's
 * workload comes back to its source.
 */
import {
  between,
  drawAgain,
  happens,
  lastOpNumber,
  listProtocol,
  MAX_QUEUED_OPERATIONS,
  numberOf,
  type ManualRequest,
  type Micros,
  type NodeEvent,
  type NodeId,
  type Operation,
  type Settings,
} from "#sdk";
import type { Job, PublisherAck, QueueMessage, ConsumerAck } from "./messages.ts";
import type { logEvents } from "./text.ts";

/** A producer's parameters. Times are local µs. */
export interface ProducerConfig {
  readonly broker: NodeId;
  /** Pause between two jobs of the workload; in a rush it is much shorter. */
  readonly thinkLow: Micros;
  readonly thinkHigh: Micros;
  /** By how much shorter. */
  readonly rush: number;
  /** When it sends a job again of which it has heard nothing. */
  readonly confirmTimeout: Micros;
  /** When it tries again after a full queue. */
  readonly backoff: Micros;
}

export interface ProducerContext {
  readonly id: NodeId;
  readonly config: ProducerConfig;
  readonly settings: Settings;
  /** The number of its last job; 0 before the first. On disk, so that no name is used twice. */
  readonly op: number;
  /** The job that it wants to hand over; null when it has none. */
  readonly job: Job | null;
  /** How often it has sent it, and how often it has been told that the queue is full. */
  readonly attempts: number;
  readonly refusals: number;
  /** Jobs asked for by hand that wait their turn. */
  readonly waiting: readonly Operation[];
}

/** What the operation `send` may be asked for: an ordinary job, or one that cannot be done. */
export const JOB = "job";
export const POISON = "poison";

const builder = listProtocol<
  ProducerContext,
  typeof logEvents,
  Exclude<QueueMessage, ConsumerAck>
>()({
  guards: {
    "has something to send": ({ waiting }) => waiting.length > 0,
    "at work": ({ settings }) => settings.parameters["workload"] !== "off",
    "about this job": (producer, { job }: Pick<PublisherAck, "job">) => job === producer.job?.id,
  },
  delays: {
    thinkTime: ({ config, settings }, random) => {
      const pause = between(random, config.thinkLow, config.thinkHigh);
      return settings.parameters["workload"] === "rush" ? Math.round(pause / config.rush) : pause;
    },
    confirmTimeout: ({ config }) => config.confirmTimeout,
    backoff: ({ config }) => config.backoff,
  },
});
const { assign, log } = builder;

const send = builder.send(({ config, job }) => ({
  to: config.broker,
  message: { type: "SendMessage", body: job! },
}));
const countAttempt = assign(({ attempts }) => ({ attempts: attempts + 1 }));

/** Begins to hand over a job. */
const begin = <E extends NodeEvent>(isPoison: (producer: ProducerContext, event: E) => boolean) => [
  assign((producer, event: E) => {
    const op = producer.op + 1;
    const job = { id: `${producer.id}.${op}`, poison: isPoison(producer, event) };
    return { op, job, attempts: 1, refusals: 0 };
  }),
  // Before it is sent: a number that is forgotten might be used for something else.
  builder.persist(({ op }) => ({ op })),
  builder.call(({ op, job }) => ({
    op,
    operation: { f: "send", key: job!.poison ? POISON : JOB },
  })),
  send,
];

const logData = ({ job, attempts, refusals }: ProducerContext) => ({
  job: job!.id,
  attempts,
  refusals,
});

/** While it has a job in its hands. */
const busy = {
  command: {
    actions: assign(({ waiting }, { operation }: ManualRequest) => ({
      waiting: [...waiting, operation].slice(0, MAX_QUEUED_OPERATIONS),
    })),
  },
  // Also while it is held back: a copy may have been taken before the queue was full.
  "basic.ack": {
    guard: "about this job",
    target: "thinking",
    actions: [builder.return(({ op }) => ({ op, outcome: "ok" })), assign(() => ({ job: null }))],
  },
} as const;

/** A producer. `config` of its node is `ProducerConfig`. */
export const producerNode = builder.machine({
  id: "producer",
  context: ({ input }) => ({
    id: input.id,
    config: input.config as ProducerConfig,
    settings: input.settings,
    op: lastOpNumber(input),
    job: null,
    attempts: 0,
    refusals: 0,
    waiting: [],
  }),
  initial: "thinking",
  states: {
    thinking: {
      always: {
        guard: "has something to send",
        target: "handing over",
        actions: [
          ...begin(({ waiting }) => waiting[0]!.key === POISON),
          assign(({ waiting }) => ({ waiting: waiting.slice(1) })),
        ],
      },
      on: {
        command: {
          target: "handing over",
          actions: begin((_, { operation }: ManualRequest) => operation.key === POISON),
        },
      },
      after: {
        thinkTime: [
          {
            guard: "at work",
            target: "handing over",
            actions: begin(({ settings }, { random }) =>
              happens(drawAgain(random, 1), numberOf(settings.parameters["poison"])),
            ),
          },
          { target: "thinking", reenter: true },
        ],
      },
    },
    "handing over": {
      on: {
        ...busy,
        "basic.nack": {
          guard: "about this job",
          target: "held back",
          actions: [
            assign(({ refusals }) => ({ refusals: refusals + 1 })),
            log("held-back", logData),
          ],
        },
      },
      after: {
        confirmTimeout: {
          target: "handing over",
          reenter: true,
          actions: [countAttempt, send, log("sends-again", logData)],
        },
      },
    },
    "held back": {
      on: busy,
      after: { backoff: { target: "handing over", actions: [countAttempt, send] } },
    },
  },
});
