/** Collects the facts for the pictures of the store, the line at Payments, the monolith, and Little's law. */
import {
  contextOf,
  defineChecks,
  figureMetric,
  metricValue,
  readMonotonic,
  SECOND,
  slidingWindow,
  totalsAt,
  withSample,
  type Illustration,
  type Micros,
  type NodeId,
  type QueueContext,
  type SlidingWindow,
  type World,
} from "#sdk";
import type { Service, ShopMessage } from "./messages.ts";
import { disciplineOf, SERVICE_TIME, speedOf } from "./services.ts";
import { BULKHEAD, bulkheadOf, rateOf, threadsOf, timeoutOf } from "./settings.ts";
import type { Shop } from "./shop.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, ShopMessage>();

/** The most threads, queued calls, and finished requests that the pictures show. */
const [MAX_THREADS, MAX_QUEUED, MAX_ENDED] = [16, 8, 30];
/** The line's picture follows each order only while at most this many are waiting. */
const MAX_FOLLOWED = 66;
/** The lab counts the orders among this many of the latest requests. */
const LAB_ENDED = 10;
/** The line's picture counts the orders that ended within this time. */
const LATELY = 10 * SECOND;
const SERVICES = ["stock", "pay", "recs"] as const;

/** A request that has ended. */
export interface Visit {
  /** Requests are numbered in the order that they end. */
  readonly serial: number;
  readonly isOrder: boolean;
  readonly result: "served" | "fallback" | "failed" | "unknown";
}

/** A thread's current call. Each call has its own timeout. */
interface CurrentCall {
  readonly began: Micros;
  /** The ID of the call's latest message, which is its request or its response. */
  readonly message: number | null;
}

interface Visits {
  /** The operation that each thread is running, or null if it's free. An operation takes the first free thread. */
  readonly pool: readonly ((CurrentCall & { readonly op: number }) | null)[];
  readonly recent: readonly Visit[];
  readonly orders: number;
  readonly failedOrders: number;
  readonly paidOrders: number;
  readonly failedPages: number;
  /** How many cards Payments charged after the Shop had stopped waiting. */
  readonly lateCharges: number;
  /** One sample per order: 1 if it was paid in time. */
  readonly lately: SlidingWindow;
}

export interface Stall {
  readonly id: Service;
  /** For each of the first calls, starting with the one in service, whether the Shop has stopped waiting for it. */
  readonly abandoned: readonly boolean[];
  readonly length: number;
  readonly speed: number;
}

export interface Store extends Omit<Visits, "pool" | "lately"> {
  /** What each thread is waiting for, or null if it's free. */
  readonly threads: readonly ((CurrentCall & { readonly service: Service }) | null)[];
  readonly timeout: Micros;
  /** The most threads that may wait for recommendations, or null without a bulkhead. */
  readonly bulkhead: number | null;
  readonly stalls: readonly Stall[];
  /** Whether to show the links and the bulkhead's use. In the lab, `orders` counts only the recent ones. */
  readonly isLab: boolean;
  /** Whether to count the failed page views, which are the final challenge's score. */
  readonly isScored: boolean;
}

const tasksIn = (world: World) => contextOf<Shop>(world.node("shop"))?.tasks ?? [];
const serverAt = (world: World, id: NodeId) => contextOf<QueueContext>(world.node(id));

/** Returns the number of the operation that made a call, such as 7 for `pay.7`. */
const opOf = ({ id }: { readonly id: string }): number => Number(id.split(".")[1]);

const withCall = (all: Visits, op: number, call: Partial<CurrentCall>): Visits => ({
  ...all,
  pool: all.pool.map((task) => (task?.op === op ? { ...task, ...call } : task)),
});

/** Follows the Shop's threads and how its requests end. */
const following = (id: string, figure: (visits: Visits, world: World) => Illustration | null) =>
  defineMetric<Visits>({
    id,
    figure,
    current: true,
    read: () => [],
    start: () => ({
      pool: [],
      recent: [],
      orders: 0,
      failedOrders: 0,
      paidOrders: 0,
      failedPages: 0,
      lateCharges: 0,
      lately: slidingWindow(LATELY),
    }),
    on: {
      call(all, { time: began, data: { op } }) {
        const free = [...all.pool, null].indexOf(null);
        return free < MAX_THREADS
          ? { ...all, pool: all.pool.toSpliced(free, 1, { op, began, message: null }) }
          : all;
      },
      return(all, { time, data: { op, operation, outcome, value } }) {
        const isOrder = operation.f === "order";
        const serial = (all.recent.at(-1)?.serial ?? 0) + 1;
        const success = value === "bestsellers" ? "fallback" : "served";
        const result = outcome === "ok" ? success : outcome === "fail" ? "failed" : "unknown";
        return {
          ...all,
          pool: all.pool.map((task) => (task?.op === op ? null : task)),
          recent: [...all.recent.slice(1 - MAX_ENDED), { serial, isOrder, result }],
          orders: all.orders + Number(isOrder),
          failedOrders: all.failedOrders + Number(isOrder && result === "failed"),
          paidOrders: all.paidOrders + Number(isOrder && result === "served"),
          failedPages: all.failedPages + Number(!isOrder && result === "failed"),
          lately: isOrder ? withSample(all.lately, time, Number(result === "served")) : all.lately,
        };
      },
      send: {
        Request: (all, request, { node, time: began, message }) =>
          node === "shop" ? withCall(all, opOf(request), { began, message }) : all,
        Rejected: (all, rejection, { message }) => withCall(all, opOf(rejection), { message }),
        Response: (all, response, { node, message }, world) =>
          node === "pay" && !tasksIn(world).some((task) => task.id === response.id)
            ? { ...all, lateCharges: all.lateCharges + 1 }
            : withCall(all, opOf(response), { message }),
      },
      crash: (all, { node }) => (node === "shop" ? { ...all, pool: [], recent: [] } : all),
    },
  });

const hasBus = ({ settings }: World): boolean => settings.parameters["wiring"] === "bus";

function drawStore(
  { pool, lately: _, ...visits }: Visits,
  world: World,
  { isLab = false, isScored = false } = {},
): Illustration<Store> {
  const { settings } = world;
  const tasks = tasksIn(world);
  const count = Math.min(MAX_THREADS, threadsOf(settings));
  const entryOf = (op: number) => pool.find((entry) => entry?.op === op);
  // After the pool shrinks, the tasks whose threads are gone move to free ones.
  const displaced = tasks.filter(
    ({ op }) => !pool.slice(0, count).some((entry) => entry?.op === op),
  );
  const threads = Array.from({ length: count }, (_, i) => {
    const task = tasks.find(({ op }) => op === pool[i]?.op) ?? displaced.shift();
    if (!task) return null;
    const { began = world.time, message = null } = entryOf(task.op) ?? {};
    return { service: task.service, began, message };
  });
  const stalls = SERVICES.map((id): Stall => {
    const server = serverAt(world, id);
    const jobs = server ? [...server.served.flatMap((job) => job ?? []), ...server.queue] : [];
    return {
      id,
      abandoned: jobs.slice(0, MAX_QUEUED).map((job) => !tasks.some((task) => task.id === job.id)),
      length: jobs.length,
      speed: server ? speedOf(server) : 1,
    };
  });
  return {
    type: "illustration",
    name: "microservices/store",
    title: "Who is waiting for whom?",
    facts: {
      ...visits,
      threads,
      stalls,
      timeout: timeoutOf(settings),
      bulkhead: settings.rules[BULKHEAD] ? bulkheadOf(settings) : null,
      isLab,
      isScored,
    },
  };
}

export const store = following("store", (visits, world) => drawStore(visits, world));

export const jam = following("jam", (visits, world) => ({
  ...drawStore(visits, world),
  name: "microservices/jam",
}));

export const scoredStore = following("store-score", (visits, world) =>
  drawStore(visits, world, { isScored: true }),
);

export const threadPool = following("pool", (visits, world) => ({
  ...drawStore(visits, world),
  name: "microservices/pool",
}));

export const roads = following("roads", (visits, world) =>
  hasBus(world)
    ? {
        ...drawStore(visits, world),
        name: "microservices/roads",
        title: "All roads lead to the Bus",
      }
    : null,
);

/** The lab's store. It counts only the latest customers, and it has no room for a large pool or the bus's links. */
export const storeNow = following("store-now", (visits, world) => {
  if (threadsOf(world.settings) > MAX_THREADS || hasBus(world)) return null;
  const orders = visits.recent.slice(-LAB_ENDED).filter(({ isOrder }) => isOrder);
  const failedOrders = orders.filter(({ result }) => result !== "served").length;
  return drawStore({ ...visits, orders: orders.length, failedOrders }, world, { isLab: true });
});

/** How many orders succeeded in time, and how many were rejected or timed out. */
export interface Tally {
  readonly served: number;
  readonly lost: number;
}

export interface Line {
  /** How many orders are queued, and how many of those have timed out. */
  readonly length: number;
  readonly gone: number;
  /** The number of each queued order, oldest first, or null if the line is too long to follow. */
  readonly numbers: readonly number[] | null;
  /** The number of the order in service, or 0 if there is none. */
  readonly serving: number;
  readonly newestFirst: boolean;
  readonly limit: number | null;
  /** How long the order in service has waited, or null if there is none. */
  readonly waited: Micros | null;
  readonly timeout: Micros;
  readonly lately: Tally;
  readonly total: Tally;
  /** How many orders have timed out since the run began. */
  readonly timedOut: number;
  /** How many orders arrive per second, and how many Payments can handle. */
  readonly rates: readonly [arriving: number, handled: number];
}

/** Counts and draws the payment queue. */
export const paymentLine: typeof store = {
  ...following("line", (visits, world): Illustration<Line> => {
    const { lately, orders, paidOrders, failedOrders } = visits;
    const { sum, count } = totalsAt(lately, world.time);
    const { queue = [], served: [job] = [] } = serverAt(world, "pay") ?? {};
    const now = readMonotonic(world.node("pay").clock, world.time);
    const timeout = timeoutOf(world.settings);
    const { newestFirst, limit } = disciplineOf(world.settings);
    return {
      type: "illustration",
      name: "microservices/line",
      title: "The line at pay",
      facts: {
        length: queue.length,
        numbers: queue.length > MAX_FOLLOWED ? null : queue.map(opOf),
        serving: job ? opOf(job) : 0,
        gone: queue.filter(({ queued = now }) => now - queued > timeout).length,
        newestFirst,
        limit: limit === Infinity ? null : limit,
        waited: job ? now - (job.queued ?? now) : null,
        timeout,
        lately: { served: sum, lost: count - sum },
        total: { served: paidOrders, lost: orders - paidOrders },
        timedOut: orders - paidOrders - failedOrders,
        rates: [rateOf(world.settings, "orders"), SECOND / SERVICE_TIME.pay],
      },
    };
  }),
  read(_, world) {
    const length = serverAt(world, "pay")?.queue.length ?? null;
    const down = ["stock", "pay"].filter((id) => world.node(id).status !== "up").length;
    return [
      metricValue("line", "orders waiting at pay", length, { kind: "current" }),
      metricValue("hard-down", "hard dependencies down", down, {
        kind: "current",
        tone: down > 0 ? "bad" : "plain",
      }),
    ];
  },
};

/** The page views per second, the seconds that each one waits, the threads that exist, and how the orders ended. */
export interface Demand extends Pick<Visits, "orders" | "failedOrders"> {
  readonly rate: number;
  readonly wait: number;
  readonly threads: number;
}

/** Applies Little's law to page views that all wait until they time out. */
export const littlesLaw = following(
  "littles-law",
  ({ orders, failedOrders }, { settings }): Illustration<Demand> => ({
    type: "illustration",
    name: "microservices/demand",
    title: "How many clerks would it take?",
    facts: {
      rate: rateOf(settings, "pages"),
      wait: timeoutOf(settings) / SECOND,
      threads: threadsOf(settings),
      orders,
      failedOrders,
    },
  }),
);

export const monolith = figureMetric("monolith", (): Illustration<null> => ({
  type: "illustration",
  name: "microservices/monolith",
  title: "One program becomes four",
  facts: null,
}));
