/** Describes how the shop, its services, the bus, and their messages are drawn. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  queueFields,
  createRenderer,
  requestCountField,
  ruleOn,
  shortId,
  bootCountField,
  type Cell,
  type LegendEntry,
  type MessageStyles,
  type NodeView,
  type QueueContext,
  type ThreadPool,
  type StateStyle,
} from "#sdk";
import type { Bus } from "./bus.ts";
import { logEvents } from "./text.ts";
import type { ShopMessage } from "./messages.ts";
import { disciplineOf, speedOf } from "./services.ts";
import { BULKHEAD, bulkheadOf, threadsOf, timeoutOf } from "./settings.ts";
import { pagesIn, type Shop } from "./shop.ts";

const REQUEST_LABELS = { stock: "check item", pay: "charge", recs: "suggest" };

/** Returns the kind of task that calls a service. Its name gives threads, queues, and messages their color. */
const taskOf = (service: string): string => (service.startsWith("recs") ? "page" : "order");

const messages: MessageStyles<ShopMessage> = {
  Request: {
    glyph: "triangle",
    tone: "client",
    label: ({ service }) => REQUEST_LABELS[service],
    legend: "call for an order",
    varies: ({ service }) => ({
      value: taskOf(service),
      ...(service === "recs" && { tone: "candidate" }),
    }),
  },
  Response: {
    glyph: "circle",
    tone: "leader",
    label: "ok",
    legend: "response",
    varies: ({ id }) => ({ value: taskOf(id) }),
  },
  Rejected: { glyph: "cross", tone: "traitor", label: "rejected", legend: "rejected: queue full" },
};
const message = createMessageRenderer(messages);

const shopStyles = {
  accepting: { role: "shop", tone: "client", shape: "rounded", legend: "front end" },
  full: { role: "shop", tone: "candidate", shape: "rounded", legend: "front end, no free threads" },
} satisfies Record<string, StateStyle>;

const serviceStyles = {
  idle: { role: "service", tone: "plain", shape: "square", legend: "service, idle" },
  busy: { role: "service", tone: "follower", shape: "square", legend: "service, busy" },
} satisfies Record<string, StateStyle>;

const busStyle: StateStyle = {
  role: "ESB",
  tone: "plain",
  shape: "hexagon",
  legend: "ESB",
};
const busStyles = { idle: busStyle, translating: busStyle };

/** Returns the number of the request in service, followed by those of the oldest and newest waiting requests. */
function cellsOf({ served: [job], queue }: QueueContext): Cell[] {
  if (!job) return [];
  const ends = queue.length > 1 ? [queue[0]!, queue.at(-1)!] : queue;
  const text = ends.map(({ id }) => shortId(id)).join("…");
  return [
    { text: shortId(job.id), settled: true, title: "in service" },
    ...(text ? [{ text, settled: false, title: "waiting, from oldest to newest" }] : []),
  ];
}

/** The number of threads to draw if the pool is unlimited and no more than that are busy. */
const USUAL_THREADS = 8;

/**
 * Returns the shop's threads. A bulkhead sets apart the threads that pages may use. Orders may use those too, once the
 * others are taken.
 */
function poolsOf(shop: Shop): ThreadPool[] {
  const busy = shop.tasks.map(({ service }) => taskOf(service));
  const limit = threadsOf(shop);
  const size = Math.max(busy.length, limit === Infinity ? USUAL_THREADS : limit);
  if (!ruleOn(shop, BULKHEAD) || size <= bulkheadOf(shop)) return [{ size, busy }];
  const pages = busy.filter((task) => task === "page");
  const orders = busy.filter((task) => task === "order");
  const forPages = Math.max(bulkheadOf(shop), pages.length);
  const forOrders = size - forPages;
  return [
    { size: forPages, busy: [...pages, ...orders.slice(forOrders)] },
    { size: forOrders, busy: orders.slice(0, forOrders) },
  ];
}

function shopStatus(shop: Shop): string {
  const [busy, threads, size] = [shop.tasks.length, threadsOf(shop), bulkheadOf(shop)];
  if (threads === Infinity) return `${busy} in progress`;
  if (busy >= threads) return "no free threads";
  const pages = pagesIn(shop);
  return ruleOn(shop, BULKHEAD) && pages >= size
    ? `${threads - pages} kept for orders`
    : `${busy} of ${threads} busy`;
}

/** The queue length that is drawn as full while the shop's thread limit keeps queues short. */
const SHORT_QUEUE = 12;
/** The queue length that is drawn as full otherwise. It takes the payment service about one default timeout to serve. */
const LONG_QUEUE = 100;

function serviceStatus(server: QueueContext): Pick<NodeView, "caption" | "severity" | "badge"> {
  const { served, queue, parameters, rules = {} } = server;
  const speed = speedOf(server);
  if (speed < 1) {
    const caption = `${Math.round(1 / speed)}× slower`;
    // The badge remains at the child's level, which hides status lines.
    return { caption, severity: "warning", badge: { text: "!", epoch: 2, title: caption } };
  }
  const [job] = served;
  if (!job) return { caption: "idle" };
  if (queue.length <= 1) return { caption: "busy" };
  // The request in service is at least this old, because the newest one has already arrived.
  const age = job.queued === undefined ? 0 : queue.at(-1)!.queued! - job.queued;
  if (age > timeoutOf(server)) return { caption: "caller timed out", severity: "bad" };
  const { limit, newestFirst } = disciplineOf({ parameters, rules });
  if (queue.length >= limit) return { caption: "queue full", severity: "warning" };
  return { caption: newestFirst ? "newest first" : "oldest first" };
}

export const renderers = {
  client: createRenderer<Shop, Pick<Shop, "op">>({
    body: "server",
    room: { threads: USUAL_THREADS, crowd: "Customers" },
    answer: ({ value }) => (value === "bestsellers" ? { service: "degraded" } : {}),
    stateStyles: shopStyles,
    logEvents,
    message,
    help: {
      orders: "The orders that are waiting for stock or pay.",
      pages: "The page views that are waiting for recs.",
    },
    view(shop) {
      const [busy, pages] = [shop.tasks.length, pagesIn(shop)];
      const full = busy >= threadsOf(shop);
      return {
        threads: poolsOf(shop),
        overloaded: full,
        severity: full ? "bad" : "plain",
        caption: shopStatus(shop),
        fields: [...requestCountField(shop.op), ...inMemory({ orders: busy - pages, pages })],
      };
    },
    down: ({ op = 0 }) => ({ fields: requestCountField(op) }),
  }),
  service: createRenderer<QueueContext, Pick<QueueContext, "start">>({
    body: "server",
    room: { threads: 1, queue: SHORT_QUEUE },
    stateStyles: serviceStyles,
    logEvents,
    message,
    view: (server) => ({
      ...serviceStatus(server),
      threads: [
        {
          size: server.served.length,
          busy: server.served.flatMap((job) => (job ? taskOf(job.id) : [])),
        },
      ],
      queue: {
        length: server.queue.length,
        items: [taskOf(server.id)],
        capacity: threadsOf(server) === Infinity ? LONG_QUEUE : SHORT_QUEUE,
      },
      cells: cellsOf(server),
      fields: queueFields(server, speedOf(server), [
        "waiting",
        server.queue.length,
        "The length of the queue, which a crash empties.",
      ]),
    }),
    down: ({ start = 0 }) => ({ fields: bootCountField(start) }),
  }),
  bus: createRenderer<Bus>({
    body: "broker",
    room: { status: 1 },
    stateStyles: busStyles,
    logEvents,
    message,
    view: ({ inside }) => ({
      caption: inside.length === 0 ? "forwards calls" : `routing ${inside.length}`,
      fields: inMemory(["inside", inside.length, "The messages that haven’t been forwarded yet."]),
    }),
  }),
};

export const legend: readonly LegendEntry[] = [
  { label: "order", tone: "plain", value: "order" },
  { label: "page view", tone: "plain", value: "page" },
  ...createLegend([shopStyles, serviceStyles, busStyles], {
    page: { ...messages.Request, tone: "candidate", legend: "call for a page view" },
    ...messages,
  }),
];
