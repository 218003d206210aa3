/** Collects the facts for the pictures of the box office, the response times, and the ideas behind a retry storm. */
import {
  contextOf,
  defineChecks,
  figureMetric,
  SECOND,
  type Illustration,
  type Job,
  type Micros,
  type NodeId,
  type QueueContext,
  type Request,
  type Response,
  type World,
} from "#sdk";
import { following, type Journey, type Outage, type Trip } from "./close-ups.ts";
import { attemptsIn, CLIENT, idOf, loadIn, SERVICE, timeoutIn, type Client } from "./machine.ts";
import type { logEvents } from "./text.ts";

/** The most requests or calls that a picture shows. */
const MAX_SHOWN = 200;

export interface Customer {
  readonly id: NodeId;
  /** How many of the customer's calls are open. */
  readonly open: number;
  readonly last: Client["last"];
  /** When the latest call's latest request left, and how many tickets that call has bought. */
  readonly sent: Micros;
  readonly sold: number;
  readonly trips: readonly Trip[];
  /** When the latest call got its response or gave up. */
  readonly ended: Micros | null;
}

export interface Order {
  readonly from: NodeId;
  readonly isRetry: boolean;
}

export interface Office {
  readonly customers: readonly Customer[];
  /** Null if the clients wait forever. */
  readonly timeout: Micros | null;
  /** Whether requests fetch a ticket that is already paid for, which is harmless to repeat. */
  readonly isLookup: boolean;
  readonly outage: Outage | null;
  readonly serving: Order | null;
  /** The front of the queue, and the length of all of it. */
  readonly queue: readonly Order[];
  readonly waiting: number;
  /** How many requests a call sends if it has to wait for this queue. */
  readonly requests: number;
  readonly sold: number;
  readonly delivered: number;
  readonly wasted: number;
  /** Whether the load has been cut back from more than the server can handle. */
  readonly isShedding: boolean;
  /** The load from first requests in percent, or 0 on a night without steady traffic. */
  readonly load: number;
  /** Whether the learner still has to work out how much load the retries add. */
  readonly hidesTotal: boolean;
}

const orderOf = ({ from, attempt }: Pick<Job, "from" | "attempt">): Order => ({
  from,
  isRetry: attempt > 1,
});
const serverIn = (world: World) => contextOf<QueueContext>(world.node("s1"));

/** Returns the requests that reached the server during a pause. They join its queue as soon as it resumes. */
export const unreadIn = (world: World): Order[] =>
  world.node("s1").backlog.flatMap((entry) =>
    entry.type === "packet"
      ? orderOf({
          from: world.nodes[entry.from]!.spec.id,
          attempt: (entry.message as Request).attempt,
        })
      : [],
  );

/** Creates the box office's metric. Unless `showsAll` is set, Bob and Carol appear only once they have ordered. */
const officeMetric = (id: string, { showsAll = true, hidesTotal = false, isLookup = false } = {}) =>
  following(
    id,
    ({ latest, sales, delivered, wasted, peak, outage }, world): Illustration<Office> => {
      const { settings, nodes } = world;
      const { queue: jobs = [], served = [] } = serverIn(world) ?? {};
      const unread = unreadIn(world);
      const waiting = jobs.length + unread.length;
      const customers = nodes
        .filter(({ spec }, i) => spec.kind === CLIENT && (showsAll || i === 0 || latest[spec.id]))
        .map((node): Customer => {
          const { calls = [], last = null } = contextOf<Client>(node) ?? {};
          const { sent = 0, sold = 0, trips = [], ended = null } = latest[node.spec.id] ?? {};
          return {
            id: node.spec.id,
            open: calls.length,
            last,
            sent,
            sold: isLookup ? 0 : sold,
            trips,
            ended,
          };
        });
      const wait = waiting * SERVICE;
      return {
        type: "illustration",
        name: "client-server/office",
        title: isLookup ? "Looking up paid tickets" : "Tickets for tonight",
        facts: {
          customers,
          timeout: settings.rules["timeout"] === false ? null : timeoutIn(settings.parameters),
          isLookup,
          outage: outage ?? null,
          serving: served[0] ? orderOf(served[0]) : null,
          queue: [...jobs.slice(0, MAX_SHOWN).map(orderOf), ...unread].slice(0, MAX_SHOWN),
          waiting,
          requests: wait > timeoutIn(settings.parameters) ? attemptsIn(settings) : 1,
          sold: sales,
          delivered,
          wasted,
          hidesTotal,
          isShedding: peak > 1 && loadIn(settings.parameters) < peak,
          load: Math.round(100 * loadIn(settings.parameters)),
        },
      };
    },
  );

export const office = officeMetric("office", { showsAll: false });
export const rush = officeMetric("rush");
export const lookup = officeMetric("lookup", { showsAll: false, isLookup: true });
export const door = officeMetric("door", { isLookup: true });
export const burst = officeMetric("burst", { hidesTotal: true });

export type Waits = readonly (Journey & { readonly client: NodeId })[];

/** Splits each client's response time into network, queue, and work. */
export const timeSpent = following(
  "time-spent",
  ({ latest, freed }, world): Illustration<Waits> => ({
    type: "illustration",
    name: "client-server/waits",
    title: "Where the time goes",
    facts: Object.entries(latest).map(([client, journey]) => ({
      ...journey,
      client,
      ...(serverIn(world)?.served[0]?.id === journey.id && {
        started: Math.max(journey.arrived ?? freed, freed),
      }),
    })),
  }),
);

/** Compares Alice's bill with her bill at a server that filters duplicates. The fact is the number of sales. */
export const orderNumbers = following("order-numbers", ({ latest }): Illustration<number> => ({
  type: "illustration",
  name: "client-server/numbers",
  title: "Without and with an order number",
  facts: latest["c1"]?.sold ?? 0,
}));

interface EndedCall {
  readonly id: string;
  readonly began: Micros;
  readonly ok: boolean;
  /** How long its response took, if the response has arrived and the picture reveals that. */
  readonly took: Micros | null;
}

export interface ResponseTimes {
  /** The latest calls, in the order that they began. */
  readonly calls: readonly EndedCall[];
  readonly timeout: Micros;
}

const responseTimesMetric = (id: string, revealsLate: boolean) =>
  defineChecks<typeof logEvents, Request | Response>().defineMetric<readonly EndedCall[]>({
    id,
    current: true,
    start: () => [],
    on: {
      log: {
        "came-too-late"(calls, late, { time }) {
          const i = revealsLate ? calls.findIndex((call) => call.id === late.id) : -1;
          const call = calls[i];
          return call?.took === null ? calls.with(i, { ...call, took: time - call.began }) : calls;
        },
      },
      return(calls, { node, time, data: { op, began, outcome } }) {
        const ok = outcome === "ok";
        const call = { id: idOf(node, op), began, ok, took: ok ? time - began : null };
        return [...calls.slice(1 - MAX_SHOWN), call];
      },
    },
    read: () => [],
    figure: (calls, { settings }): Illustration<ResponseTimes> => ({
      type: "illustration",
      name: "client-server/response-times",
      title: "How long each call waited",
      facts: {
        calls: calls.toSorted((a, b) => a.began - b.began),
        timeout: timeoutIn(settings.parameters),
      },
    }),
  });

export const responseTimes = responseTimesMetric("response-times", false);
export const lateSales = responseTimesMetric("late-sales", true);

/** The number of seconds that the chart of the queue covers. */
const NIGHT = 120;
/** The chart leaves room for the requests that arrive during a pause, and for a night that is busier than average. */
const [HEADROOM, MARGIN] = [30, 1.12];

export interface Night {
  /** The queue in each second, as its first requests and its retries. */
  readonly seconds: readonly (readonly [first: number, retries: number])[];
  readonly length: number;
  /** The top of the chart, which has room for the queue that builds if every call retries. */
  readonly most: number;
  /** The server's latest pause, in seconds. It has no end while it lasts. */
  readonly pause: { readonly from: number; readonly to: number | null } | null;
  /** The queue length in the latest second. */
  readonly waiting: number;
  /** The queue length at which the average wait equals the timeout. */
  readonly limit: number;
  /** The average time that a request spends at the head of the queue, in seconds. */
  readonly sale: number;
}

export const night = defineChecks<typeof logEvents>().defineMetric<
  Pick<Night, "seconds" | "pause">
>({
  id: "night",
  start: () => ({ seconds: [], pause: null }),
  step(chart, _, world) {
    const missing = Math.min(NIGHT, Math.floor(world.time / SECOND)) + 1 - chart.seconds.length;
    // At the moment that a pause ends, its requests have left the backlog but aren't in the queue yet.
    const isResuming = chart.pause?.to === world.time / SECOND;
    if (missing <= 0 || isResuming) return chart;
    const queue = [...(serverIn(world)?.queue ?? []).map(orderOf), ...unreadIn(world)];
    const retries = queue.filter(({ isRetry }) => isRetry).length;
    const now = [queue.length - retries, retries] as const;
    return { ...chart, seconds: [...chart.seconds, ...Array.from({ length: missing }, () => now)] };
  },
  on: {
    pause: (chart, { node, time }) =>
      node === "s1" ? { ...chart, pause: { from: time / SECOND, to: null } } : chart,
    resume: (chart, { node, time }) =>
      node === "s1" && chart.pause
        ? { ...chart, pause: { ...chart.pause, to: time / SECOND } }
        : chart,
  },
  read: () => [],
  figure({ seconds, pause }, { settings: { parameters } }): Illustration<Night> {
    const limit = timeoutIn(parameters) / SERVICE;
    // The scale depends on the settings, so that the charts of two runs share it.
    const backlog = ((2 * MARGIN * loadIn(parameters) - 1) * NIGHT * SECOND) / SERVICE + HEADROOM;
    const peak = Math.max(0, ...seconds.map(([first, retries]) => first + retries));
    return {
      type: "illustration",
      name: "client-server/night",
      title: "The queue through the night",
      facts: {
        seconds,
        pause,
        length: NIGHT,
        most: 20 * Math.ceil(Math.max(HEADROOM, 1.5 * limit, backlog, peak) / 20),
        waiting: (seconds.at(-1) ?? [0, 0]).reduce((a, b) => a + b),
        limit,
        sale: SERVICE / SECOND,
      },
    };
  },
});

export interface Storm {
  readonly waiting: number;
  /** The expected wait and the timeout, in seconds. */
  readonly wait: number;
  readonly timeout: number;
  /** The requests per call, and the load from first requests in percent. */
  readonly requests: number;
  readonly load: number;
}

export const stormLoop = figureMetric("loop", (world): Illustration<Storm> => {
  const { settings } = world;
  const waiting = serverIn(world)?.queue.length ?? 0;
  const [wait, timeout] = [waiting * SERVICE, timeoutIn(settings.parameters)];
  return {
    type: "illustration",
    name: "client-server/storm",
    title: "The storm feeds itself",
    facts: {
      waiting,
      wait: Math.round(wait / SECOND),
      timeout: timeout / SECOND,
      requests: wait > timeout ? attemptsIn(settings) : 1,
      load: Math.round(100 * loadIn(settings.parameters)),
    },
  };
});
