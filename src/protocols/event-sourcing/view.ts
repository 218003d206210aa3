/** Draws the store's log and outbox, the queue's entries, and the balances that the handlers and the projection see. */
import {
  clientRenderer,
  inMemory,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  type Cell,
  type MessageStyles,
  type NodeRenderer,
  type NodeView,
  type StateStyle,
  type StoredRow,
} from "#sdk";
import {
  balanceOf,
  formatAmount,
  formatMoney,
  inkOf,
  type Account,
  type AccountEvent,
} from "./account.ts";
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

/** The value whose color marks a balance or a count. */
const TOTAL_INK = "0";
const colored = ({ events }: Events) => (events.length === 1 ? { value: inkOf(events[0]!) } : {});

const messages: MessageStyles<Message> = {
  Load: { glyph: "ring", tone: "follower", label: "load" },
  Stream: {
    glyph: "circle",
    tone: "leader",
    label: (stream) => (stream.snapshot ? `snapshot + ${count(stream)}` : count(stream)),
  },
  Append: {
    glyph: "square",
    tone: "follower",
    label: ({ event }) => `${formatAmount(event.amount)} after v${event.version - 1}`,
    varies: ({ event }) => ({ value: inkOf(event) }),
  },
  Appended: { glyph: "bar", tone: "leader", label: ({ version }) => `saved as v${version}` },
  Conflict: { glyph: "cross", tone: "leader", label: "conflict" },
  Snapshot: {
    glyph: "star",
    tone: "follower",
    label: ({ account }) => `snapshot v${account.version}`,
  },
  Publish: { glyph: "triangle", tone: "candidate", label: carried, varies: colored },
  Published: { glyph: "bar", tone: "candidate", label: "ack" },
  Fetch: { glyph: "ring", tone: "follower", label: "what’s new?" },
  Batch: { glyph: "triangle", tone: "candidate", label: carried, varies: colored },
};
const message = createMessageRenderer(messages);
const shared = { logEvents, message, help };

const app: StateStyle = { role: "handler", tone: "follower", shape: "circle" };
const source: StateStyle = { role: "log", tone: "leader", shape: "square" };
const broker: StateStyle = { role: "broker", tone: "candidate", shape: "square" };
const reader: StateStyle = { role: "read model", tone: "candidate", shape: "circle" };

/** The number of events that a node shows. */
const SHOWN = 6;
/** The queue shows fewer, so that it fits next to the projection on a phone. */
const QUEUE_SHOWN = 5;
/** The longest backlog that isn't drawn in red. */
const FULL_BACKLOG = 12;

const cellsOf = (events: readonly AccountEvent[], open: readonly AccountEvent[] = []): Cell[] =>
  events.slice(-SHOWN).map((event) => ({
    text: formatAmount(event.amount),
    settled: !open.includes(event),
    title: formatEvent(event) + (open.includes(event) ? ", still in the outbox" : ""),
  }));

const seenRow = (account: Account, verb = "sees"): StoredRow => ({
  value: TOTAL_INK,
  text: `${verb} ${formatMoney(account.balance)}`,
});

const handler = createRenderer<Handler>({
  body: "server",
  room: { rows: 1 },
  ...shared,
  stateStyles: {
    idle: app,
    deciding: app,
    loading: { ...app, ring: "patience" },
    appending: { ...app, ring: "patience" },
  },
  view: ({ account, command, refused }, stateName) => ({
    ...(stateName === "appending" && {
      rows: [seenRow(account)],
      caption: `read up to v${account.version}`,
    }),
    ...(stateName === "idle" &&
      command &&
      refused[command.client] === command.op && {
        rows: [seenRow(account, "saw")],
        caption: `refused ${formatAmount(command.amount)}`,
      }),
    fields: inMemory({ command: stateName === "idle" ? "none" : formatAmount(command!.amount) }),
  }),
});

/** Shows what's waiting in the outbox or, if it's empty, the length of the log. */
function storeRow(log: Stored["log"], outbox: Stored["outbox"]): StoredRow {
  const [oldest] = outbox;
  if (!oldest) return { value: TOTAL_INK, text: count({ events: log }) };
  const waiting = outbox.length === 1 ? `v${oldest.version}` : `×${outbox.length}`;
  return { value: inkOf(oldest), text: `outbox ${waiting}`, pending: true };
}

/** Draws the end of the log, with any withdrawal that overdrew the account in red. */
function stored({ log = [], outbox = [], snapshot }: Partial<Stored>) {
  const shown = log.slice(-SHOWN);
  const entries = shown.map((event) => ({
    text: formatAmount(event.amount),
    ink: inkOf(event),
    title: formatEvent(event),
    ...(event.amount < 0 &&
      balanceOf(log.slice(0, event.version)) < 0 && { state: "conflict" as const }),
  }));
  return {
    tapes: [{ first: log.length - shown.length + 1, entries }],
    rows: [storeRow(log, outbox)],
    cells: cellsOf(log, outbox),
    fields: onDisk({
      version: log.length,
      outbox: outbox.length === 0 ? "empty" : carried({ events: outbox }),
      snapshot: snapshot ? `${formatMoney(snapshot.balance)} at v${snapshot.version}` : "none",
    }),
  };
}

type Status = Pick<NodeView, "caption" | "severity">;

function storeStatus({ log }: Stored): Status {
  const balance = balanceOf(log);
  return balance < 0 ? { caption: `overdrawn: ${formatMoney(balance)}`, severity: "bad" } : {};
}

const store = createRenderer<Store, Stored>({
  body: "database",
  room: { rows: 1, tapes: { count: 1, entries: SHOWN } },
  ...shared,
  stateStyles: { idle: source, relaying: { ...source, ring: "resend" } },
  view: (context) => ({ ...stored(context), ...storeStatus(context) }),
  down: stored,
});

function queued({ events = [] }: Partial<Queue>) {
  const shown = events.slice(-QUEUE_SHOWN);
  // An entry has room for only two characters on a phone.
  const prefix = shown.every(({ version }) => version < 10) ? "v" : "";
  const entries = shown.map((event) => ({
    text: `${prefix}${event.version}`,
    ink: inkOf(event),
    title: formatEvent(event),
  }));
  return {
    tapes: [{ first: events.length - shown.length + 1, entries }],
    cells: cellsOf(events),
    fields: onDisk({ entries: events.length }),
  };
}

/** Points out a gap or a duplicate among the queue's latest entries. */
function queueStatus({ events }: Queue): Status {
  const versions = events.slice(-QUEUE_SHOWN).map(({ version }) => version);
  const missing = versions
    .map((version) => version - 1)
    .find((previous) => previous > 0 && !events.findLast(({ version }) => version === previous));
  if (missing !== undefined) return { caption: `v${missing} is missing`, severity: "bad" };
  const repeated = versions.findLast((version, i) => versions.indexOf(version) < i);
  return repeated === undefined ? {} : { caption: `v${repeated} is repeated`, severity: "warning" };
}

const queue = createRenderer<Queue, Queue>({
  body: "broker",
  room: { tapes: { count: 1, entries: QUEUE_SHOWN } },
  ...shared,
  stateStyles: { idle: broker, awaited: broker },
  view: (context) => ({ ...queued(context), ...queueStatus(context) }),
  down: queued,
});

/** Draws the balance. It's in conflict if the projection has read fewer entries than its version requires. */
const projected = ({ balance = 0, version = 0, offset = 0 }: Partial<Projected>) => ({
  rows: [{ value: TOTAL_INK, text: formatMoney(balance), conflict: offset < version }],
  fields: onDisk({ balance, version, offset }),
});

const projection = createRenderer<Projection, Projected>({
  body: "database",
  room: { rows: 1, queue: FULL_BACKLOG },
  ...shared,
  stateStyles: { idle: reader, applying: { ...reader, ring: "work" } },
  view(context) {
    const { backlog, version } = context;
    const { rows, fields } = projected(context);
    return {
      rows,
      queue: { length: backlog.length, items: backlog.slice(0, FULL_BACKLOG).map(inkOf) },
      caption: `balance at v${version}`,
      fields: [...fields, ...inMemory({ backlog: backlog.length })],
    };
  },
  down: projected,
});

/** Words a result as a bank would. Refusing an overdraft is correct behavior, so it isn't red. */
const answer: NonNullable<NodeRenderer["answer"]> = ({
  operation: { f, key },
  outcome,
  value,
  data,
}) => {
  if (data?.["reason"] === "not enough money")
    return { service: "degraded", text: "Not enough", note: undefined };
  if (outcome !== "ok") return {};
  const text =
    f === "read"
      ? `Balance: ${formatMoney(Number(value))}`
      : `${f === "withdraw" ? "Withdrew" : "Deposited"} ${key}`;
  return { text, note: undefined };
};

export const renderers: Readonly<Record<string, NodeRenderer>> = {
  [HANDLER]: handler,
  [STORE]: store,
  [QUEUE]: queue,
  [VIEW]: projection,
  client: { ...clientRenderer(message), answer },
};
