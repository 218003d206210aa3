/**
 * An M/M/c server from queueing theory. Requests wait in one first-come, first-served queue, and each worker serves one at a time, for an
 * exponentially distributed duration. By default nothing is bounded or dropped, so the queue grows under overload. The server keeps working
 * on a request even if its sender gave up long ago. A crash empties the queue, and health probes bypass it.
 *
 * The lesson supplies the server's current speed ({@link Pace}), and may also bound the queue or change its order ({@link QueueDiscipline}).
 */
import type { Behavior, NodeId, NodeEvent } from "../sim/behavior.ts";
import { drawAgain, exponential, type RandomValue } from "../sim/random.ts";
import type { Micros } from "../sim/time.ts";
import type { ProtocolNode } from "./protocol/node.ts";
import { protocol } from "./protocol/protocol.ts";
import type { Received } from "./protocol/machine.ts";
import type { LogEvent } from "./logs.ts";
import type { BootEvent } from "./protocol/machine.ts";

export interface Request {
  readonly type: "Request";
  /** Identifies the request. Duplicates and retries have the same ID. */
  readonly id: string;
  /** The attempt number: 1 for the original request, 2 for the first retry, and so on. */
  readonly attempt: number;
}

export interface Response {
  readonly type: "Response";
  readonly id: string;
  readonly attempt: number;
}

/** Tells the sender that the queue was full and its request wasn't served. */
export interface Rejected {
  readonly type: "Rejected";
  readonly id: string;
  readonly attempt: number;
}

/** A health check. */
export interface Probe {
  readonly type: "Probe";
  readonly round: number;
}

/**
 * The reply to a health check. `start` is the server's boot count. If it changes between replies, the server restarted.
 */
export interface Alive {
  readonly type: "Alive";
  readonly round: number;
  readonly start: number;
}

/** A connection reset. A restarted server sends it to tell callers that their pending requests are lost. */
export interface Reset {
  readonly type: "Reset";
}

/** A request that is queued or in service. */
export interface Job {
  readonly from: NodeId;
  readonly id: string;
  readonly attempt: number;
  /**
   * When the request was queued, in µs on the server's monotonic clock. Set only if the server has a
   * {@link QueueDiscipline}.
   */
  readonly queued?: Micros;
}

export interface QueueConfig {
  readonly workers: number;
  /** The mean service time of one request at full speed, in simulated µs on the server's clock. */
  readonly service: Micros;
  /** The kind of node that receives a `Reset` when the server restarts. By default, no `Reset` is sent. */
  readonly resets?: string;
  /** How many finished requests the server remembers in {@link QueueContext.finished}. By default, it keeps no record. */
  readonly remembers?: number;
}

/** A record of finished work, for display. The server never consults it, so it still serves duplicates. */
interface Finished {
  /** The number of requests that the server has finished since it booted. */
  readonly count: number;
  /** The latest of them, oldest first. */
  readonly recent: readonly Job[];
}

export interface QueueContext {
  readonly id: NodeId;
  readonly config: QueueConfig;
  readonly parameters: Readonly<Record<string, string>>;
  /** Whether each protocol rule is on or off. Present only if the server has a {@link QueueDiscipline}. */
  readonly rules?: Readonly<Record<string, boolean>>;
  /** The waiting requests, oldest first. */
  readonly queue: readonly Job[];
  /** The request that each worker is serving, or null for an idle worker. */
  readonly served: readonly (Job | null)[];
  /** How many times the server has booted. This field is durable. */
  readonly start: number;
  /** Present only if {@link QueueConfig.remembers} is set and the server has finished a request. */
  readonly finished?: Finished;
}

/**
 * Returns how fast the server will process the request that it is about to start, as a fraction of full speed. The
 * result must be above 0.
 */
type Pace = (context: QueueContext) => number;

/** How a server manages its queue. */
export interface QueueDiscipline {
  /** Whether the queue is last in, first out. A request in service is never preempted. */
  readonly newestFirst: boolean;
  /** The maximum queue length. When it is exceeded, the request that would be served last is rejected. */
  readonly limit: number;
  /**
   * The longest time that a request may wait in the queue, in µs on the server's clock. Older requests are silently
   * dropped when a worker becomes free.
   */
  readonly maxWait: Micros;
}

const UNBOUNDED: QueueDiscipline = { newestFirst: false, limit: Infinity, maxWait: Infinity };

/** The event that fires when a worker finishes a request. */
interface Done {
  readonly type: "done";
  readonly worker: number;
}

/** The events that the server logs. Each protocol supplies their text. */
type QueueLogEvents = Readonly<Record<"started-empty", LogEvent<object>>>;

type QueueMessage = Response | Rejected | Alive | Reset;
type QueueNode = ProtocolNode<QueueMessage, QueueLogEvents, QueueContext>;

/** Samples an exponentially distributed duration with the given mean, in whole µs and at least 1. */
export function exponentialTime(random: RandomValue, mean: Micros): Micros {
  return Math.max(1, Math.round(mean * exponential(random)));
}

/** Returns the number of requests that are waiting or in service. */
export function outstandingRequests({ queue, served }: QueueContext): number {
  return queue.length + served.reduce((count, job) => count + (job === null ? 0 : 1), 0);
}

function toJob({ from, id, attempt }: Received<Request>): Job {
  return { from, id, attempt };
}

/**
 * Creates a server that queues requests and serves them at the speed that `pace` returns. The node's `config` must be a
 * `QueueConfig`.
 */
export function defineQueueServer(
  pace: Pace,
  discipline?: (context: QueueContext) => QueueDiscipline,
): Behavior {
  const disciplineOf = discipline ?? (() => UNBOUNDED);

  /** Returns the queued requests that haven't exceeded the maximum waiting time. */
  function unexpired(server: QueueContext, { monotonic }: NodeEvent): readonly Job[] {
    const { maxWait } = disciplineOf(server);
    if (maxWait === Infinity) return server.queue;
    return server.queue.filter(({ queued }) => monotonic - queued! <= maxWait);
  }

  function startService(node: QueueNode, worker: number, job: Job): void {
    const { config, served } = node.context;
    // Derive a separate random value for each worker. Otherwise, two workers that become free at the same instant would
    // get the same one.
    const random = drawAgain(node.random, worker);
    const delay = exponentialTime(random, config.service / pace(node.context));
    const done: Done = { type: "done", worker };
    node.setTimer("serviceTime", delay, { id: `serviceTime.${worker}`, data: done });
    node.assign({ served: served.with(worker, job) });
  }

  const { machine, action } = protocol<
    QueueMessage,
    QueueLogEvents,
    QueueContext,
    Request | Probe
  >()({
    initialContext({ id, config, settings }) {
      const own = config as QueueConfig;
      return {
        id,
        config: own,
        parameters: settings.parameters,
        ...(discipline && { rules: settings.rules }),
        queue: [],
        served: Array.from({ length: own.workers }, () => null),
        start: 0,
      };
    },
    durable: ["start"],
    guards: {
      "a worker is free": ({ served }) => served.includes(null),
      "somebody waits": (server, done: NodeEvent) => unexpired(server, done).length > 0,
      "the queue is full": (server) => server.queue.length >= disciplineOf(server).limit,
      "others work": ({ served }, { worker }: Done) =>
        served.some((job, i) => job !== null && i !== worker),
    },
  });

  /**
   * Increments the server's boot count. After a restart, it also tells callers that their pending requests were lost.
   */
  const boot = action((node, { input }: BootEvent) => {
    const { config, start } = node.context;
    node.assign({ start: start + 1 });
    if (start === 0) return;
    node.log("started-empty", {});
    if (config.resets !== undefined)
      node.send(input.members[config.resets] ?? [], { type: "Reset" });
  });

  const answerProbe = action((node, { round }: Probe) =>
    node.reply({ type: "Alive", round, start: node.context.start }),
  );

  const serve = action((node, request: Received<Request>) =>
    startService(node, node.context.served.indexOf(null), toJob(request)),
  );

  const enqueue = action((node, request: Received<Request>) => {
    const job = { ...toJob(request), ...(discipline && { queued: node.monotonic }) };
    node.assign({ queue: [...node.context.queue, job] });
  });

  /** Rejects the request that would be served last. */
  const rejectLast = action((node) => {
    const { queue } = node.context;
    const last = disciplineOf(node.context).newestFirst ? 0 : -1;
    const { from, id, attempt } = queue.at(last)!;
    node.send(from, { type: "Rejected", id, attempt });
    node.assign({ queue: queue.toSpliced(last, 1) });
  });
  const shed = { guard: "the queue is full", actions: [enqueue, rejectLast] } as const;

  const respond = action((node, { worker }: Done) => {
    const { served, config, finished } = node.context;
    const job = served[worker]!;
    node.send(job.from, { type: "Response", id: job.id, attempt: job.attempt });
    if (!config.remembers) return;
    const recent = [...(finished?.recent ?? []), job].slice(-config.remembers);
    node.assign({ finished: { count: (finished?.count ?? 0) + 1, recent } });
  });

  const takeNext = action((node, done: NodeEvent & Done) => {
    const queue = unexpired(node.context, done);
    const next = disciplineOf(node.context).newestFirst ? -1 : 0;
    startService(node, done.worker, queue.at(next)!);
    node.assign({ queue: next === 0 ? queue.slice(1) : queue.slice(0, -1) });
  });

  /**
   * Marks the worker as idle and clears the queue. This runs only when the queue is empty or all of its requests have
   * expired.
   */
  const rest = action((node, { worker }: Done) =>
    node.assign({ served: node.context.served.with(worker, null), queue: [] }),
  );

  return machine({
    id: "server",
    entry: boot,
    on: { Probe: { actions: answerProbe } },
    initial: "idle",
    states: {
      idle: { on: { Request: { target: "busy", actions: serve } } },
      busy: {
        on: {
          Request: [
            { guard: "a worker is free", actions: serve },
            ...(discipline ? [shed] : []),
            { actions: enqueue },
          ],
          done: [
            { guard: "somebody waits", actions: [respond, takeNext] },
            { guard: "others work", actions: [respond, rest] },
            { target: "idle", actions: [respond, rest] },
          ],
        },
      },
    },
  });
}
