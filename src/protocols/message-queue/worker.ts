/**
 * A worker polls the broker, does its jobs one at a time, and acknowledges each when it's finished. It keeps nothing
 * on disk. A poison message occupies it until its time limit and is never acknowledged.
 */
import { between, numberOf, protocol, type Micros, type NodeId, type Settings } from "#sdk";
import type { Delivery, QueueMessage, ReceiveMessageResult } from "./messages.ts";
import type { logEvents } from "./text.ts";

/** A worker's configuration. Times are in µs on its clock. */
export interface WorkerConfig {
  readonly broker: NodeId;
  /** The shortest time that a job takes. */
  readonly workLow: Micros;
  readonly workHigh: Micros;
  /** How long the worker tries a job before giving up. */
  readonly timeLimit: Micros;
  /** How long it waits for jobs before polling again. */
  readonly waitTime: Micros;
}

export interface WorkerContext {
  readonly config: WorkerConfig;
  readonly settings: Settings;
  /** The unfinished jobs, starting with the current one. */
  readonly tasks: readonly Delivery[];
  /** The number of jobs finished since the last boot. */
  readonly done: number;
  /** The ID of the last job that the worker finished. */
  readonly lastDone: string | null;
}

const { machine, action } = protocol<QueueMessage, typeof logEvents, WorkerContext>()({
  initialContext: ({ config, settings }) => ({
    config: config as WorkerConfig,
    settings,
    tasks: [],
    done: 0,
    lastDone: null,
  }),
  guards: {
    "poison comes next": ({ tasks }) => tasks[0]?.body.poison === true,
    "has a job": ({ tasks }) => tasks.length > 0,
  },
  delays: {
    workTime: ({ config }, random) => between(random, config.workLow, config.workHigh),
    timeLimit: ({ config }) => config.timeLimit,
    waitTime: ({ config }) => config.waitTime,
  },
});

function taskData({ tasks }: WorkerContext) {
  const { body, receiveCount, noAck = false } = tasks[0]!;
  return {
    job: body.id,
    poison: body.poison,
    receive: receiveCount,
    noAck,
    rest: tasks.length - 1,
  };
}

const poll = action((node) => {
  const { config, settings } = node.context;
  const maxNumberOfMessages = numberOf(settings.parameters["batch"]);
  node.send(config.broker, { type: "ReceiveMessage", maxNumberOfMessages });
});

const takeJobs = action((node, { messages }: ReceiveMessageResult) =>
  node.assign({ tasks: [...node.context.tasks, ...messages] }),
);

const finishJob = action((node) => {
  const { config, tasks, done } = node.context;
  const { body, receiptHandle, noAck } = tasks[0]!;
  node.log("done", taskData(node.context));
  if (!noAck) node.send(config.broker, { type: "basic.ack", job: body.id, receiptHandle });
  node.assign({ tasks: tasks.slice(1), done: done + 1, lastDone: body.id });
});

const abandonJob = action((node) => {
  node.log("failed", taskData(node.context));
  node.assign({ tasks: node.context.tasks.slice(1) });
});

/** A worker's behavior. Its node's `config` is a `WorkerConfig`. */
export const workerNode = machine({
  id: "worker",
  initial: "asking",
  on: { ReceiveMessageResult: { actions: takeJobs } },
  states: {
    choosing: {
      always: [
        { guard: "poison comes next", target: "stuck" },
        { guard: "has a job", target: "working" },
        { target: "asking" },
      ],
    },
    asking: {
      entry: poll,
      always: { guard: "has a job", target: "choosing" },
      after: { waitTime: { target: "asking", reenter: true } },
    },
    working: { after: { workTime: { target: "choosing", actions: finishJob } } },
    stuck: { after: { timeLimit: { target: "choosing", actions: abandonJob } } },
  },
});
