/** How processes and what goes between them show. The clock stands in the badge and in front of every message's label. */
import {
  formatVector,
  createLegend,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  type Badge,
  type Cell,
  type Field,
  type Message,
  type MessageStyle,
  type MessageStyles,
  type MessageView,
  type NodeId,
  type StateStyle,
} from "#sdk";
import { nameOf } from "./clock.ts";
import { help, logEvents } from "./text.ts";
import type { Letter, Multicast, ProcessMessage, Update } from "./messages.ts";
import { waitsFor, type ProcessContext, type ProcessDisk } from "./state.ts";

/** So many of the updates applied are drawn. */
const SHOWN = 4;

function badgeOf(clock: number): Badge {
  return { text: String(clock), title: `logical clock: ${clock}` };
}

/** What a process's updates do to x. In another order they come to another x. */
const CHANGES: Readonly<Record<NodeId, { readonly text: string; to(x: number): number }>> = {
  p: { text: "+5", to: (x) => x + 5 },
  q: { text: "+1", to: (x) => x + 1 },
  r: { text: "×2", to: (x) => 2 * x },
  s: { text: "−3", to: (x) => x - 3 },
  t: { text: "×3", to: (x) => 3 * x },
  u: { text: "+7", to: (x) => x + 7 },
  v: { text: "−2", to: (x) => x - 2 },
  w: { text: "×4", to: (x) => 4 * x },
  x: { text: "+9", to: (x) => x + 9 },
};

/** What x is, while all updates are remembered; and whom the first in the queue waits for. */
function captionOf(process: ProcessContext): string {
  const { queue, applied, log } = process;
  const others = waitsFor(process).join(", ");
  return [
    ...(applied === log.length
      ? [`x = ${log.reduce((x, { origin }) => CHANGES[origin]!.to(x), 10)}`]
      : []),
    ...(others === "" ? [] : [`${nameOf(queue[0]!)} waits for ${others}`]),
  ].join(", ");
}

/** Beads in the order of the list: the last applied ones, and behind them those that wait for their turn. */
function cellsOf({ applied = 0, log = [], queue = [] }: Partial<ProcessDisk>): Cell[] {
  const shown = log.slice(-SHOWN);
  return [
    ...shown.map((update, i) => cellOf(update, applied - shown.length + 1 + i, true)),
    ...queue.map((update, i) => cellOf(update, applied + 1 + i, false)),
  ];
}

/** Everybody's updates have a colour of their own. */
function cellOf(update: Update, index: number, settled: boolean): Cell {
  const name = nameOf(update);
  return {
    text: name,
    value: CHANGES[update.origin]!.text,
    column: String(index),
    epoch: update.origin.charCodeAt(0) % 8,
    settled,
    title: settled ? `place ${index}: ${name}, applied` : `${name} waits in the queue`,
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
    legend: "process, its list complete",
  },
  waiting: {
    role: "waiting",
    tone: "candidate",
    shape: "dashed",
    legend: "process that waits to hear from others",
  },
} satisfies Record<string, StateStyle>;

const again: MessageStyle<Multicast> = {
  glyph: "square",
  tone: "candidate",
  label: ({ clock, update }) => `${clock}: again ${nameOf(update)}`,
  legend: "Multicast: one that goes again",
};

const messages: MessageStyles<ProcessMessage> = {
  Multicast: {
    glyph: "square",
    tone: "leader",
    label: ({ clock, update }) => `${clock}: new ${nameOf(update)}`,
    legend: "Multicast: an update",
  },
  Acknowledge: {
    glyph: "circle",
    tone: "follower",
    label: ({ clock, update }) => `${clock}: has ${nameOf(update)}`,
    legend: "Acknowledge",
  },
};

const letter: MessageStyle<Letter> = {
  glyph: "diamond",
  tone: "client",
  label: ({ clock }) => `${clock}: letter`,
  legend: "Letter: sent by hand",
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
    fields: [
      { name: "C", value: String(clock) },
      { name: "update", value: `${nameOf(update)} (${update.origin} ${update.number})` },
      { name: "got", value: formatVector(got) },
    ],
  };
}

export const processLegend = createLegend([stateStyles], {
  Multicast: messages.Multicast,
  again,
  Acknowledge: messages.Acknowledge,
  Letter: letter,
});

export const processRenderer = createRenderer<ProcessContext, ProcessDisk>({
  body: "server",
  stateStyles,
  logEvents,
  help,
  message: viewMessage,
  view: (process) => ({
    badge: badgeOf(process.clock),
    caption: captionOf(process),
    ...(process.parameters["workload"] === "off" ? {} : { ring: "nextUpdate" }),
    cells: cellsOf(process),
    fields: fieldsOf(process),
  }),
  down: (disk) => ({
    ...(disk.clock === undefined ? {} : { badge: badgeOf(disk.clock) }),
    cells: cellsOf(disk),
    fields: fieldsOf(disk),
  }),
});
