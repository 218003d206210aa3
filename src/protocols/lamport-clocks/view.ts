/** How processes and their messages are drawn. */
import {
  formatVector,
  createLegend,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  valueColor,
  type Cell,
  type Field,
  type Message,
  type MessageStyle,
  type MessageStyles,
  type MessageView,
  type NodeRenderer,
  type NodeView,
  type StateStyle,
} from "#sdk";
import { compare, nameOf } from "./clock.ts";
import { formatDollars, inkOf, operationOf, valueAfter } from "./operations.ts";
import { help, logEvents } from "./text.ts";
import type { Letter, Multicast, ProcessMessage, Update } from "./messages.ts";
import { WAIT_FOR_ALL, waitsFor, type ProcessContext, type ProcessDisk } from "./state.ts";

/** The number of applied updates that the state table shows. */
const SHOWN = 4;

const rowsOf = ({ clock = 0 }: Partial<ProcessDisk>) => [
  { value: "counter", text: `counter ${clock}`, title: `Lamport clock: ${clock}` },
];

/** Returns the balance in a piggy bank. A long run keeps only its latest updates, so it shows their count instead. */
function photosOf({
  applied = 0,
  log = [],
}: Partial<ProcessDisk>): NonNullable<NodeView["photos"]> {
  const balance = valueAfter(log);
  const label = applied > log.length ? `${applied} done` : formatDollars(balance);
  return [{ value: applied > log.length ? "balance" : String(balance), label, subject: "piggy" }];
}

/**
 * Returns a status line that says how far the balance is off because updates weren't applied in timestamp order, or
 * else which peers the first queued update is waiting for.
 */
function statusOf(process: ProcessContext, showsWait: boolean): Partial<NodeView> {
  const { applied, log } = process;
  const error = applied > log.length ? 0 : valueAfter(log) - valueAfter(log.toSorted(compare));
  if (error !== 0) {
    const caption = `${formatDollars(Math.abs(error))} ${error < 0 ? "short" : "too much"}`;
    return { caption, severity: "bad" };
  }
  const [first, ...others] = waitsFor(process);
  if (first === undefined || !showsWait) return {};
  return { caption: `waits for ${others.length === 0 ? first : "others"}`, severity: "warning" };
}

/** Returns the latest applied updates, followed by the queued ones. */
function cellsOf({ applied = 0, log = [], queue = [] }: Partial<ProcessDisk>): Cell[] {
  const shown = log.slice(-SHOWN);
  return [
    ...shown.map((update, i) => cellOf(update, applied - shown.length + 1 + i, true)),
    ...queue.map((update, i) => cellOf(update, applied + 1 + i, false)),
  ];
}

/** Returns an update's cell, in the color of its origin. */
function cellOf(update: Update, index: number, settled: boolean): Cell {
  const name = nameOf(update);
  return {
    text: name,
    value: operationOf(update),
    column: String(index),
    epoch: valueColor(inkOf(update)),
    settled,
    title: settled ? `position ${index}: ${name}, applied` : `${name} waits in the queue`,
  };
}

function fieldsOf(disk: Partial<ProcessDisk>): Field[] {
  const { clock = 0, applied = 0, queue = [], heard = {}, got = {}, outbox = [] } = disk;
  return onDisk({
    C: clock,
    applied: plural(applied, "{n} update", "{n} updates"),
    queue: queue.map(nameOf).join(" ") || "empty",
    heard: formatVector(heard),
    got: formatVector(got),
    unconfirmed: outbox.map(nameOf).join(" ") || "none",
  });
}

const stateStyles = {
  settled: {
    role: "settled",
    tone: "follower",
    shape: "circle",
    legend: "process with nothing pending",
  },
  waiting: {
    role: "waiting",
    tone: "candidate",
    shape: "dashed",
    legend: "process that is waiting for its peers",
  },
} satisfies Record<string, StateStyle>;

const again: MessageStyle<Multicast> = {
  glyph: "square",
  tone: "candidate",
  label: ({ update }) => `resend ${operationOf(update)}`,
  legend: "resent update",
};

const messages: MessageStyles<ProcessMessage> = {
  Multicast: {
    glyph: "square",
    tone: "leader",
    label: ({ update }) => `${operationOf(update)}, stamp ${update.ts}`,
    varies: ({ update }) => ({ value: inkOf(update) }),
    legend: "update",
  },
  Acknowledge: {
    glyph: "circle",
    tone: "follower",
    label: ({ clock }) => `ack, stamp ${clock}`,
    legend: "acknowledgment",
  },
};

const letter: MessageStyle<Letter> = {
  glyph: "diamond",
  tone: "client",
  label: ({ clock }) => `stamp ${clock}`,
  legend: "plain message",
};

const shown = createMessageRenderer(messages);
const shownLetter = createMessageRenderer<Letter>({ Letter: letter });
const shownAgain = createMessageRenderer<Multicast>({ Multicast: again });

function viewMessage(message: Message): MessageView {
  if (message.type === "Letter")
    return { ...shownLetter(message), mark: String((message as Letter).clock) };
  const { type, clock, update, got } = message as ProcessMessage;
  const first = type === "Acknowledge" || clock === update.ts;
  return {
    ...(first ? shown : shownAgain)(message),
    mark: String(clock),
    ...(type === "Acknowledge" && { control: true }),
    fields: [
      { name: "C", value: String(clock) },
      { name: "update", value: `${nameOf(update)} (${update.origin} ${update.number})` },
      { name: "got", value: formatVector(got) },
    ],
  };
}

/** Describes a message without its timestamp. */
function viewUnstamped(message: Message): MessageView {
  const { type, update } = message as ProcessMessage;
  const label =
    type === "Multicast" ? operationOf(update) : type === "Acknowledge" ? "ack" : "message";
  return { ...viewMessage(message), label };
}

/** Words the plain messages as the story about wall clocks does, where the first event is a question. */
function viewAsChat(message: Message): MessageView {
  if (message.type !== "Letter") return viewUnstamped(message);
  const label = (message as Letter).clock === 1 ? "Deposit $50?" : "Yes!";
  return { ...viewMessage(message), label };
}

export const processLegend = createLegend([stateStyles], {
  Multicast: messages.Multicast,
  again,
  Acknowledge: messages.Acknowledge,
  Letter: letter,
});

/** The room for each value of the `shown` parameter. */
const ROOMS: Readonly<Record<string, NodeRenderer["room"]>> = {
  all: { rows: 1, photos: 1, status: 1 },
  balances: { photos: 1, status: 1 },
  counters: { rows: 1, status: 0 },
  clocks: { clock: true, status: 0 },
  messages: { status: 0 },
};

/** Returns the processes' renderer, which draws only the given `parts`. Timestamps appear along with the counters. */
export const rendererFor = (parts: string) =>
  createRenderer<ProcessContext, ProcessDisk>({
    body: "user",
    room: ROOMS[parts]!,
    stateStyles,
    logEvents,
    help,
    message: ROOMS[parts]!.rows ? viewMessage : parts === "clocks" ? viewAsChat : viewUnstamped,
    view: (process) => ({
      // People keep their own shirts while they wait.
      tone: "follower",
      // A process that applies updates as they arrive doesn't use its counter.
      rows: process.rules[WAIT_FOR_ALL] === false ? [] : rowsOf(process),
      photos: photosOf(process),
      ...statusOf(process, parts === "all"),
      cells: cellsOf(process),
      fields: fieldsOf(process),
    }),
    down: (disk) => ({
      rows: rowsOf(disk),
      photos: photosOf(disk),
      cells: cellsOf(disk),
      fields: fieldsOf(disk),
    }),
  });
