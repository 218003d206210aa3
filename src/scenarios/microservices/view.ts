/** How the shop, its services, the bus and their messages show. */
import type { Cell } from "../../sdk/view/view.ts";
import {
  inMemory,
  legendOf,
  messageView,
  presenterOf,
  type MessageLooks,
  type ModeLook,
} from "../../protocols/look.ts";
import type { QueueContext } from "../../protocols/request-queue.ts";
import {
  queueDress,
  queueFields,
  requestsField,
  shortId,
  startsField,
} from "../../protocols/request-queue-view.ts";
import type { Bus } from "./bus.ts";
import { notes } from "./en/notes.ts";
import { speedOf, type ShopMessage } from "./services.ts";
import { threadsOf } from "./settings.ts";
import { pagesIn, type Shop } from "./shop.ts";

const ASKS = { stock: "in stock?", pay: "charge", recs: "suggest" };

const messages: MessageLooks<ShopMessage> = {
  Request: {
    glyph: "triangle",
    tone: "client",
    label: ({ service }) => ASKS[service],
    means: "call for an order",
    varies: ({ service }) => (service === "recs" ? { tone: "candidate" } : {}),
  },
  Response: { glyph: "circle", tone: "leader", label: "ok", means: "answer" },
  Rejected: { glyph: "cross", tone: "traitor", label: "rejected", means: "rejected: queue full" },
};
const message = messageView(messages);

const shopModes = {
  accepting: { role: "shop", tone: "client", shape: "rounded", means: "shop" },
  full: { role: "shop", tone: "candidate", shape: "rounded", means: "shop, no thread free" },
} satisfies Record<string, ModeLook>;

const serviceModes = {
  idle: { role: "service", tone: "plain", shape: "square", means: "service, idle" },
  busy: { role: "service", tone: "follower", shape: "square", means: "service at work" },
} satisfies Record<string, ModeLook>;

const busLook: ModeLook = { role: "ESB", tone: "plain", shape: "hexagon", means: "service bus" };
const busModes = { idle: busLook, translating: busLook };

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

export const presenters = {
  client: presenterOf<Shop, Pick<Shop, "op">>({
    modes: shopModes,
    notes,
    message,
    help: { orders: "Orders that wait for stock or pay.", pages: "Pages that wait for recs." },
    view(shop) {
      const [busy, threads, pages] = [shop.tasks.length, threadsOf(shop), pagesIn(shop)];
      return {
        caption: threads === Infinity ? `${busy} under way` : `${busy} of ${threads} threads`,
        fields: [...requestsField(shop.op), ...inMemory({ orders: busy - pages, pages })],
      };
    },
    down: ({ op = 0 }) => ({ fields: requestsField(op) }),
  }),
  service: presenterOf<QueueContext, Pick<QueueContext, "start">>({
    modes: serviceModes,
    notes,
    message,
    view: (server) => ({
      ...queueDress(server, speedOf(server)),
      cells: cellsOf(server),
      fields: queueFields(server, speedOf(server), [
        "waiting",
        server.queue.length,
        "Its queue. A crash empties it.",
      ]),
    }),
    down: ({ start = 0 }) => ({ fields: startsField(start) }),
  }),
  bus: presenterOf<Bus>({
    modes: busModes,
    notes,
    message,
    view: ({ inside }) => ({
      fields: inMemory(["inside", inside.length, "Messages that it has not passed on yet."]),
    }),
  }),
};

export const legend = legendOf([shopModes, serviceModes, busModes], {
  page: { ...messages.Request, tone: "candidate", means: "call for a page" },
  ...messages,
});
