/** How the shop, its services, the bus and their messages show. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  queueDecorations,
  queueFields,
  createRenderer,
  requestCountField,
  shortId,
  bootCountField,
  type Cell,
  type MessageStyles,
  type QueueContext,
  type StateStyle,
} from "#sdk";
import type { Bus } from "./bus.ts";
import { logEvents } from "./text.ts";
import { speedOf, type ShopMessage } from "./services.ts";
import { threadsOf } from "./settings.ts";
import { pagesIn, type Shop } from "./shop.ts";

const REQUEST_LABELS = { stock: "in stock?", pay: "charge", recs: "suggest" };

const messages: MessageStyles<ShopMessage> = {
  Request: {
    glyph: "triangle",
    tone: "client",
    label: ({ service }) => REQUEST_LABELS[service],
    legend: "call for an order",
    varies: ({ service }) => (service === "recs" ? { tone: "candidate" } : {}),
  },
  Response: { glyph: "circle", tone: "leader", label: "ok", legend: "answer" },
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

export const renderers = {
  client: createRenderer<Shop, Pick<Shop, "op">>({
    stateStyles: shopStyles,
    logEvents,
    message,
    help: { orders: "Orders that wait for stock or pay.", pages: "Pages that wait for recs." },
    view(shop) {
      const [busy, threads, pages] = [shop.tasks.length, threadsOf(shop), pagesIn(shop)];
      return {
        caption: threads === Infinity ? `${busy} under way` : `${busy} of ${threads} threads`,
        fields: [...requestCountField(shop.op), ...inMemory({ orders: busy - pages, pages })],
      };
    },
    down: ({ op = 0 }) => ({ fields: requestCountField(op) }),
  }),
  service: createRenderer<QueueContext, Pick<QueueContext, "start">>({
    stateStyles: serviceStyles,
    logEvents,
    message,
    view: (server) => ({
      ...queueDecorations(server, speedOf(server)),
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
    stateStyles: busStyles,
    logEvents,
    message,
    view: ({ inside }) => ({
      fields: inMemory(["inside", inside.length, "Messages that it has not passed on yet."]),
    }),
  }),
};

export const legend = createLegend([shopStyles, serviceStyles, busStyles], {
  page: { ...messages.Request, tone: "candidate", legend: "call for a page" },
  ...messages,
});
