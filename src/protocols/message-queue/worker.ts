/**
 * A worker: asks the broker for jobs, does what it gets one after the other, and acknowledges each when it is done. What it holds is in
 * memory only; if it crashes nobody hears of it, and the broker's visibility timeout gives the jobs to somebody else. A job that cannot
 * be done keeps it busy until its time limit and is then left unacknowledged.
 */
import { between, listProtocol, numberOf, type Micros, type NodeId, type Settings } from "#sdk";
import type { Delivery, QueueMessage, ReceiveMessageResult } from "./messages.ts";
import type { logEvents } from "./text.ts";

/** A worker's parameters. Times are local µs. */
export interface WorkerConfig {
  readonly broker: NodeId;
  /** How long a job takes. */
  readonly workLow: Micros;
  readonly workHigh: Micros;
  /** When it gives a job up. */
  readonly timeLimit: Micros;
  /** How long it waits for jobs before it asks again. */
  readonly waitTime: Micros;
}

export interface WorkerContext {
  readonly config: WorkerConfig;
  readonly settings: Settings;
  /** What it has got and not done yet; it is at the first. In memory only. */
  readonly tasks: readonly Delivery[];
  /** How many jobs it has done since it started. */
  readonly done: number;
}

const { machine, assign, log, send } = listProtocol<
  WorkerContext,
  typeof logEvents,
  QueueMessage
>()({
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

/** What became of the job at hand. */
const logTask = (name: "done" | "failed") =>
  log(name, ({ tasks }) => {
    const { body, receiveCount, noAck = false } = tasks[0]!;
    const { id: job, poison } = body;
    return { job, poison, receive: receiveCount, noAck, rest: tasks.length - 1 };
  });

/** A worker. `config` of its node is `WorkerConfig`. */
export const workerNode = machine({
  id: "worker",
  context: ({ input }) => ({
    config: input.config as WorkerConfig,
    settings: input.settings,
    tasks: [],
    done: 0,
  }),
  initial: "asking",
  on: {
    ReceiveMessageResult: {
      actions: assign(({ tasks }, { messages }: ReceiveMessageResult) => ({
        tasks: [...tasks, ...messages],
      })),
    },
  },
  states: {
    choosing: {
      always: [
        { guard: "poison comes next", target: "choking" },
        { guard: "has a job", target: "working" },
        { target: "asking" },
      ],
    },
    asking: {
      entry: send(({ config, settings }) => ({
        to: config.broker,
        message: {
          type: "ReceiveMessage",
          maxNumberOfMessages: numberOf(settings.parameters["batch"]),
        },
      })),
      always: { guard: "has a job", target: "choosing" },
      after: { waitTime: { target: "asking", reenter: true } },
    },
    working: {
      after: {
        workTime: {
          target: "choosing",
          actions: [
            logTask("done"),
            send(({ config, tasks }) => {
              const { body, receiptHandle, noAck } = tasks[0]!;
              if (noAck) return null;
              return {
                to: config.broker,
                message: { type: "basic.ack", job: body.id, receiptHandle },
              };
            }),
            assign(({ tasks, done }) => ({ tasks: tasks.slice(1), done: done + 1 })),
          ],
        },
      },
    },
    choking: {
      after: {
        timeLimit: {
          target: "choosing",
          actions: [logTask("failed"), assign(({ tasks }) => ({ tasks: tasks.slice(1) }))],
        },
      },
    },
  },
});
