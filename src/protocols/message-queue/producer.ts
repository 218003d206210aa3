/**
 * A producer sends one job at a time and resends it until the broker acknowledges it. If the queue is full, it backs
 * off and tries again, which is how backpressure reaches the source of the work.
 */
import {
  between,
  drawAgain,
  happens,
  lastOpNumber,
  MAX_QUEUED_OPERATIONS,
  numberOf,
  protocol,
  type ManualRequest,
  type Micros,
  type NodeId,
  type Operation,
  type ProtocolNode,
  type Settings,
} from "#sdk";
import type { Job, PublisherAck, QueueMessage, ConsumerAck } from "./messages.ts";
import type { logEvents } from "./text.ts";

/** A producer's configuration. Times are in µs on its clock. */
export interface ProducerConfig {
  readonly broker: NodeId;
  /** The shortest pause between two automatic jobs. */
  readonly thinkLow: Micros;
  readonly thinkHigh: Micros;
  /** The factor by which heavy traffic shortens the pause. */
  readonly rush: number;
  /** How long the producer waits for an ack before it resends. */
  readonly confirmTimeout: Micros;
  /** How long it waits after the broker rejects a job. */
  readonly backoff: Micros;
}

export interface ProducerContext {
  readonly id: NodeId;
  readonly config: ProducerConfig;
  readonly settings: Settings;
  /** The number of the last job, or 0 before the first. It's durable so that no ID is reused. */
  readonly op: number;
  /** The job that the broker hasn't acknowledged yet, if any. */
  readonly job: Job | null;
  /** How many times the job has been sent. `refusals` counts how many times it was rejected. */
  readonly attempts: number;
  readonly refusals: number;
  /** Jobs that the user requested while the producer was busy. */
  readonly waiting: readonly Operation[];
}

/** The arguments of the `send` operation: an ordinary job, or one that always fails. */
export const JOB = "job";
export const POISON = "poison";

type ProducerMessage = Exclude<QueueMessage, ConsumerAck>;
type Producer = ProtocolNode<ProducerMessage, typeof logEvents, ProducerContext>;

const { machine, action } = protocol<ProducerMessage, typeof logEvents, ProducerContext>()({
  initialContext: (boot) => ({
    id: boot.id,
    config: boot.config as ProducerConfig,
    settings: boot.settings,
    op: lastOpNumber(boot),
    job: null,
    attempts: 0,
    refusals: 0,
    waiting: [],
  }),
  durable: ["op"],
  guards: {
    "has something to send": ({ waiting }) => waiting.length > 0,
    "workload is on": ({ settings }) => settings.parameters["workload"] !== "off",
    "is for this job": (producer, { job }: Pick<PublisherAck, "job">) => job === producer.job?.id,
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

function send(node: Producer): void {
  const { config, job, attempts } = node.context;
  node.assign({ attempts: attempts + 1 });
  node.send(config.broker, { type: "SendMessage", body: job! });
}

/** Creates the next job and sends it to the broker. */
function begin(node: Producer, poison: boolean): void {
  const op = node.context.op + 1;
  node.assign({ op, job: { id: `${node.context.id}.${op}`, poison }, attempts: 0, refusals: 0 });
  node.call(op, { f: "send", key: poison ? POISON : JOB });
  send(node);
}

const logData = ({ job, attempts, refusals }: ProducerContext) => ({
  job: job!.id,
  attempts,
  refusals,
});

const beginQueued = action((node) => {
  const [next, ...waiting] = node.context.waiting;
  node.assign({ waiting });
  begin(node, next!.key === POISON);
});

const beginManual = action((node, { operation }: ManualRequest) =>
  begin(node, operation.key === POISON),
);

const beginRandom = action((node) => {
  const poisonRate = numberOf(node.context.settings.parameters["poison"]);
  begin(node, happens(drawAgain(node.random, 1), poisonRate));
});

const queueRequest = action((node, { operation }: ManualRequest) =>
  node.assign({ waiting: [...node.context.waiting, operation].slice(0, MAX_QUEUED_OPERATIONS) }),
);

const finish = action((node) => {
  node.return({ op: node.context.op, outcome: "ok" });
  node.assign({ job: null });
});

const backOff = action((node) => {
  node.assign({ refusals: node.context.refusals + 1 });
  node.log("held-back", logData(node.context));
});

const resend = action(send);
const logTimeout = action((node) => node.log("sends-again", logData(node.context)));

/** The transitions that apply whenever the producer has an unacknowledged job. */
const busy = {
  command: { actions: queueRequest },
  // An ack can also arrive during backoff, if the broker accepted an earlier copy.
  "basic.ack": { guard: "is for this job", target: "thinking", actions: finish },
} as const;

/** A producer's behavior. Its node's `config` is a `ProducerConfig`. */
export const producerNode = machine({
  id: "producer",
  initial: "thinking",
  states: {
    thinking: {
      always: { guard: "has something to send", target: "sending", actions: beginQueued },
      on: { command: { target: "sending", actions: beginManual } },
      after: {
        thinkTime: [
          { guard: "workload is on", target: "sending", actions: beginRandom },
          { target: "thinking", reenter: true },
        ],
      },
    },
    sending: {
      on: {
        ...busy,
        "basic.nack": { guard: "is for this job", target: "backing off", actions: backOff },
      },
      after: {
        confirmTimeout: { target: "sending", reenter: true, actions: [resend, logTimeout] },
      },
    },
    "backing off": { on: busy, after: { backoff: { target: "sending", actions: resend } } },
  },
});
