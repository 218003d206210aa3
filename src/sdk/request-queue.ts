/**
 * An M/M/c server from queueing theory. Requests wait in one first-come, first-served queue, and each worker serves one at a time, for an
 * exponentially distributed duration. By default nothing is bounded or dropped, so the queue grows under overload. The server keeps working
 * on a request even if its sender gave up long ago. A crash empties the queue, and health probes bypass it.
 *
 * The lesson supplies the server's current speed ({@link Pace}), and may also bound the queue or change its order ({@link Discipline}).
 */
import type { Behavior, NodeId, NodeEvent } from "../sim/behavior.ts";
import { drawAgain, exponential, type RandomValue } from "../sim/random.ts";
import type { Micros } from "../sim/time.ts";
import type { ProtocolNode } from "./protocol/node.ts";
import { protocol } from "./protocol/protocol.ts";
import type { Received } from "./protocol/machine.ts";
import type { LogEvent } from "./logs.ts";
import type { Started } from "./protocol/list-protocol.ts";

export interface Request {
  readonly type: "Request";
  /** Unique among all requests: copies and further attempts bear the same. */
  readonly id: string;
  /** 1 for the first attempt. */
  readonly attempt: number;
}

export interface Response {
  readonly type: "Response";
  readonly id: string;
  readonly attempt: number;
}

/** “My queue is full”: the request has not been served. */
export interface Rejected {
  readonly type: "Rejected";
  readonly id: string;
  readonly attempt: number;
}

/** “Are you there?” */
export interface Probe {
  readonly type: "Probe";
  readonly round: number;
}

/** “I am.” `start`: how often it has started, so that a restart between two probes is seen. */
export interface Alive {
  readonly type: "Alive";
  readonly round: number;
  readonly start: number;
}

/** “What you had under way here is gone”: what a caller hears once it has started anew. */
export interface Reset {
  readonly type: "Reset";
}

/** A request at the server. */
export interface Job {
  readonly from: NodeId;
  readonly id: string;
  readonly attempt: number;
  /** When it joined the queue, in local µs of the monotonic clock. Only under a {@link Discipline}. */
  readonly queued?: Micros;
}

export interface QueueConfig {
  readonly workers: number;
  /** Mean time of service of one request by one worker at full speed, in local µs. */
  readonly service: Micros;
  /** The kind of node whose connections are reset when it starts anew; nobody's by default. */
  readonly resets?: string;
}

export interface QueueContext {
  readonly id: NodeId;
  readonly config: QueueConfig;
  readonly parameters: Readonly<Record<string, string>>;
  /** Only under a {@link Discipline}. */
  readonly rules?: Readonly<Record<string, boolean>>;
  /** Who waits, the longest first. */
  readonly queue: readonly Job[];
  /** What each worker serves. */
  readonly served: readonly (Job | null)[];
  /** How often it has started. On disk. */
  readonly start: number;
}

/** The share of its full speed at which a server begins to serve a request, greater than 0. */
type Pace = (context: QueueContext) => number;

/** How a server manages its queue. */
export interface Discipline {
  /** Last in, first out. Work that has begun is never interrupted. */
  readonly newestFirst: boolean;
  /** So many may wait. When one more comes, the request that would be served last is rejected. */
  readonly limit: number;
  /** A worker that becomes free discards, without an answer, what has waited for longer. Local µs. */
  readonly maxWait: Micros;
}

const UNBOUNDED: Discipline = { newestFirst: false, limit: Infinity, maxWait: Infinity };

/** A worker is done. */
interface Done {
  readonly type: "done";
  readonly worker: number;
}

/** What it notes; the sentences are the protocol's. */
type QueueLogEvents = Readonly<Record<"started-empty", LogEvent<object>>>;

type QueueMessage = Response | Rejected | Alive | Reset;
type QueueNode = ProtocolNode<QueueMessage, QueueLogEvents, QueueContext>;

/** How long something takes whose time is exponentially distributed, in whole µs and at least one. */
export function exponentialTime(random: RandomValue, mean: Micros): Micros {
  return Math.max(1, Math.round(mean * exponential(random)));
}

/** How many requests are at the server: waiting or in service. */
export function lengthOf({ queue, served }: QueueContext): number {
  return queue.length + served.reduce((count, job) => count + (job === null ? 0 : 1), 0);
}

function jobIn({ from, id, attempt }: Received<Request>): Job {
  return { from, id, attempt };
}

/** Creates a server that works at the given pace. Its node's `config` is a `QueueConfig`. */
export function queueNode(
  pace: Pace,
  discipline?: (context: QueueContext) => Discipline,
): Behavior {
  const disciplineOf = discipline ?? (() => UNBOUNDED);

  /** The queue without the requests that have waited for too long. */
  function unexpired(server: QueueContext, { monotonic }: NodeEvent): readonly Job[] {
    const { maxWait } = disciplineOf(server);
    if (maxWait === Infinity) return server.queue;
    return server.queue.filter(({ queued }) => monotonic - queued! <= maxWait);
  }

  function startService(node: QueueNode, worker: number, job: Job): void {
    const { config, served } = node.context;
    // Two workers that become free at the same instant share a random value, so each derives its own.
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

  /** Counts this boot. After a restart, it also tells callers that their requests are gone. */
  const boot = action((node, { input }: Started) => {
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
    startService(node, node.context.served.indexOf(null), jobIn(request)),
  );

  const enqueue = action((node, request: Received<Request>) => {
    const job = { ...jobIn(request), ...(discipline && { queued: node.monotonic }) };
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
    const { from, id, attempt } = node.context.served[worker]!;
    node.send(from, { type: "Response", id, attempt });
  });

  const takeNext = action((node, done: NodeEvent & Done) => {
    const queue = unexpired(node.context, done);
    const next = disciplineOf(node.context).newestFirst ? -1 : 0;
    startService(node, done.worker, queue.at(next)!);
    node.assign({ queue: next === 0 ? queue.slice(1) : queue.slice(0, -1) });
  });

  /** Frees the worker. Any requests still in the queue have expired. */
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
