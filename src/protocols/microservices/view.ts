/** How the shop, its services, the bus and their messages show. */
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
import { speedOf, type ShopMessage } from "./services.ts";
import { BULKHEAD, bulkheadOf, threadsOf } from "./settings.ts";
import { pagesIn, type Shop } from "./shop.ts";

const REQUEST_LABELS = { stock: "in stock?", pay: "charge", recs: "suggest" };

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
    legend: "answer",
    varies: ({ id }) => ({ value: taskOf(id) }),
  },
  Rejected: { glyph: "cross", tone: "traitor", label: "rejected", legend: "rejected: queue full" },
};
const message = createMessageRenderer(messages);

const shopStyles = {
  accepting: { role: "shop", tone: "client", shape: "rounded", legend: "shop" },
  full: { role: "shop", tone: "candidate", shape: "rounded", legend: "shop, no thread free" },
} satisfies Record<string, StateStyle>;

const serviceStyles = {
  idle: { role: "service", tone: "plain", shape: "square", legend: "service, idle" },
  busy: { role: "service", tone: "follower", shape: "square", legend: "service at work" },
} satisfies Record<string, StateStyle>;

const busStyle: StateStyle = {
  role: "ESB",
  tone: "plain",
  shape: "hexagon",
  legend: "service bus",
};
const busStyles = { idle: busStyle, translating: busStyle };

/** The number of the request in service, then those of the oldest and the newest that wait. */
function cellsOf({ served: [job], queue }: QueueContext): Cell[] {
  if (!job) return [];
  const ends = queue.length > 1 ? [queue[0]!, queue.at(-1)!] : queue;
  const text = ends.map(({ id }) => shortId(id)).join("…");
  return [
    { text: shortId(job.id), settled: true, title: "in service" },
    ...(text ? [{ text, settled: false, title: "waiting, from the oldest to the newest" }] : []),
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

function statusOf(server: QueueContext): Pick<NodeView, "caption" | "severity"> {
  const speed = speedOf(server);
  if (speed < 1) return { caption: `${Math.round(1 / speed)}× slower`, severity: "warning" };
  return { caption: server.served.some(Boolean) ? "busy" : "idle" };
}

export const renderers = {
  client: createRenderer<Shop, Pick<Shop, "op">>({
    body: "server",
    room: { threads: USUAL_THREADS, crowd: "Customers" },
    answer: ({ value }) => (value === "bestsellers" ? { service: "degraded" } : {}),
    stateStyles: shopStyles,
    logEvents,
    message,
    help: { orders: "Orders that wait for stock or pay.", pages: "Pages that wait for recs." },
    view(shop) {
      const [busy, threads, pages] = [shop.tasks.length, threadsOf(shop), pagesIn(shop)];
      const full = busy >= threads;
      return {
        threads: poolsOf(shop),
        overloaded: full,
        severity: full ? "bad" : "plain",
        caption: threads === Infinity ? `${busy} under way` : `${busy} of ${threads} threads`,
        fields: [...requestCountField(shop.op), ...inMemory({ orders: busy - pages, pages })],
      };
    },
    down: ({ op = 0 }) => ({ fields: requestCountField(op) }),
  }),
  service: createRenderer<QueueContext, Pick<QueueContext, "start">>({
    body: "server",
    room: { threads: 1, queue: 12 },
    stateStyles: serviceStyles,
    logEvents,
    message,
    view: (server) => ({
      ...statusOf(server),
      threads: [
        {
          size: server.served.length,
          busy: server.served.flatMap((job) => (job ? taskOf(job.id) : [])),
        },
      ],
      queue: { length: server.queue.length, items: [taskOf(server.id)] },
      cells: cellsOf(server),
      fields: queueFields(server, speedOf(server), [
        "waiting",
        server.queue.length,
        "Its queue. A crash empties it.",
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
      caption: inside.length === 0 ? "idle" : `${inside.length} inside`,
      fields: inMemory(["inside", inside.length, "Messages that it has not passed on yet."]),
    }),
  }),
};

export const legend: readonly LegendEntry[] = [
  { label: "order", tone: "plain", value: "order" },
  { label: "page view", tone: "plain", value: "page" },
  ...createLegend([shopStyles, serviceStyles, busStyles], {
    page: { ...messages.Request, tone: "candidate", legend: "call for a page" },
    ...messages,
  }),
];
