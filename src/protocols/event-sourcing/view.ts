/** How the nodes and their messages show. */
import {
  clientRenderer,
  clientStyle,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  type Cell,
  type MessageStyles,
  type NodeRenderer,
  type StateStyle,
} from "#sdk";
import { formatAmount, formatMoney, type AccountEvent } from "./account.ts";
import { help, logEvents } from "./text.ts";
import type { Handler } from "./handler.ts";
import { HANDLER, QUEUE, STORE, VIEW, type Message } from "./messages.ts";
import type { Projected, Projection } from "./projection.ts";
import type { Queue } from "./queue.ts";
import type { Store, Stored } from "./store.ts";

interface Events {
  readonly events: readonly AccountEvent[];
}

const count = ({ events }: Events): string => plural(events.length, "{n} event", "{n} events");
const formatEvent = ({ version, amount }: AccountEvent): string =>
  `v${version}: ${formatAmount(amount)}`;
const carried = (all: Events): string =>
  all.events.length === 1 ? formatEvent(all.events[0]!) : count(all);

const messages: MessageStyles<Message> = {
  Load: { glyph: "ring", tone: "follower", label: "load", legend: "load, fetch" },
  Stream: {
    glyph: "circle",
    tone: "leader",
    label: (stream) => (stream.snapshot ? `snapshot + ${count(stream)}` : count(stream)),
    legend: "the account’s events",
  },
  Append: {
    glyph: "square",
    tone: "follower",
    label: ({ event }) => `${formatAmount(event.amount)} after v${event.version - 1}`,
    legend: "append",
  },
  Appended: {
    glyph: "bar",
    tone: "leader",
    label: ({ version }) => `saved as v${version}`,
    legend: "saved",
  },
  Conflict: { glyph: "cross", tone: "leader", label: "conflict", legend: "conflict" },
  Snapshot: {
    glyph: "star",
    tone: "follower",
    label: ({ account }) => `snapshot v${account.version}`,
    legend: "snapshot",
  },
  Publish: { glyph: "triangle", tone: "candidate", label: carried, legend: "published events" },
  Published: { glyph: "bar", tone: "candidate", label: "queued", legend: "queued" },
  Fetch: { glyph: "ring", tone: "follower", label: "fetch" },
  Batch: { glyph: "triangle", tone: "candidate", label: carried },
};
const message = createMessageRenderer(messages);
const shared = { logEvents, message, help };

const app: StateStyle = {
  role: "handler",
  tone: "follower",
  shape: "circle",
  legend: "command handler",
};
const log: StateStyle = {
  role: "log",
  tone: "leader",
  shape: "square",
  legend: "event store",
};
const broker: StateStyle = { role: "broker", tone: "candidate", shape: "square", legend: "queue" };
const reader: StateStyle = {
  role: "projection",
  tone: "candidate",
  shape: "circle",
  legend: "projection",
};

/** The number of events that a node shows. */
const SHOWN = 6;

const cellsOf = (events: readonly AccountEvent[], open: readonly AccountEvent[] = []): Cell[] =>
  events.slice(-SHOWN).map((event) => ({
    text: formatAmount(event.amount),
    settled: !open.includes(event),
    title: formatEvent(event) + (open.includes(event) ? ", still in the outbox" : ""),
  }));

const handler = createRenderer<Handler>({
  body: "server",
  ...shared,
  stateStyles: {
    idle: app,
    deciding: app,
    loading: { ...app, ring: "patience" },
    appending: { ...app, ring: "patience" },
  },
  view: ({ account: { balance, version }, command }, stateName) => ({
    ...(stateName === "appending" && { caption: `sees ${formatMoney(balance)} at v${version}` }),
    fields: inMemory({ command: stateName === "idle" ? "none" : formatAmount(command!.amount) }),
  }),
});

const stored = ({ log = [], outbox = [], snapshot }: Partial<Stored>) => ({
  cells: cellsOf(log, outbox),
  fields: onDisk({
    version: log.length,
    outbox: outbox.length === 0 ? "empty" : carried({ events: outbox }),
    snapshot: snapshot ? `${formatMoney(snapshot.balance)} at v${snapshot.version}` : "none",
  }),
});

const store = createRenderer<Store, Stored>({
  body: "database",
  ...shared,
  stateStyles: { idle: log, relaying: { ...log, ring: "resend" } },
  view: (here) => ({
    ...stored(here),
    caption: `v${here.log.length}${here.outbox.length > 0 ? `, ${here.outbox.length} in the outbox` : ""}`,
  }),
  down: stored,
});

const queued = ({ events = [] }: Partial<Queue>) => ({
  cells: cellsOf(events),
  fields: onDisk({ entries: events.length }),
});

const queue = createRenderer<Queue, Queue>({
  body: "broker",
  ...shared,
  stateStyles: { idle: broker, awaited: broker },
  view: queued,
  down: queued,
});

const projected = ({ balance = 0, version = 0, offset = 0 }: Partial<Projected>) =>
  onDisk({ balance, version, offset });

const projection = createRenderer<Projection, Projected>({
  body: "database",
  ...shared,
  stateStyles: { idle: reader, applying: { ...reader, ring: "work" } },
  view: (here) => ({
    caption: `balance ${formatMoney(here.balance)} at v${here.version}`,
    ...(here.backlog.length > 0 && {
      badge: { text: String(here.backlog.length), title: "events that it has yet to apply" },
    }),
    fields: [...projected(here), ...inMemory({ backlog: here.backlog.length })],
  }),
  down: (disk) => ({ fields: projected(disk) }),
});

export const renderers: Readonly<Record<string, NodeRenderer>> = {
  [HANDLER]: handler,
  [STORE]: store,
  [QUEUE]: queue,
  [VIEW]: projection,
  client: clientRenderer(message),
};

export const legend = createLegend(
  [{ app, log, broker, reader, clientLook: clientStyle }],
  messages,
);
