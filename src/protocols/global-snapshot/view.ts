/** How banks and their messages are drawn. */
import {
  createLegend,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  type MessageStyles,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import { payeeOf, rateOf } from "./machine.ts";
import {
  CAPITAL,
  inChannels,
  isOpen,
  type Bank,
  type BankDisk,
  type BankMessage,
} from "./state.ts";

const stateStyles = {
  idle: { role: "bank", tone: "follower", shape: "circle", legend: "bank" },
  recording: {
    role: "recording",
    tone: "candidate",
    shape: "dashed",
    legend: "waiting for a marker",
  },
} as const;

const messages: MessageStyles<BankMessage> = {
  Payment: {
    glyph: "circle",
    tone: "follower",
    label: ({ amount }) => `pay ${amount}`,
    legend: "payment",
    varies: ({ amount }) => ({ mark: `−${amount}` }),
  },
  Marker: {
    glyph: "bar",
    tone: "candidate",
    label: ({ snapshot }) => `marker ${snapshot}`,
    legend: "marker, with its snapshot’s number",
    varies: () => ({ control: true }),
  },
  Ack: {
    glyph: "ring",
    tone: "plain",
    label: ({ received }) => `ack ${received}`,
    legend: "acknowledgment",
  },
};

/** Returns the view of what's on a bank's disk, whether the bank is up or down. */
function stored({ balance = CAPITAL, parts = [], channels = {} }: Partial<BankDisk>) {
  const part = parts.at(-1);
  const caught = part ? inChannels(part) : 0;
  const pending = part !== undefined && isOpen(part);
  const title = `The balance that it recorded for snapshot ${part?.snapshot}`;
  return {
    rows: [
      { value: "money", text: `${balance} coins`, title: "The current balance" },
      ...(part ? [{ value: "recorded", text: `saved ${part.balance}`, title }] : []),
      ...(caught > 0
        ? [
            {
              value: "in transit",
              text: `transit ${caught}`,
              pending,
              title: "The coins recorded in its incoming channels",
            },
          ]
        : []),
    ],
    cells: [
      { text: `${balance} coins`, settled: true, title: "The current balance" },
      ...(part ? [{ text: `saved ${part.balance}`, settled: true, title }] : []),
    ],
    fields: onDisk({
      balance,
      snapshot: part?.snapshot ?? null,
      "recorded balance": part?.balance ?? null,
      "recorded in channels": part ? inChannels(part) : null,
      "waiting for markers from": part?.awaited.join(" ") || null,
      "held back": Object.values(channels).flatMap(({ waiting }) => waiting).length,
    }),
  };
}

function statusOf(bank: Bank) {
  const held = Object.values(bank.channels).flatMap(({ waiting }) => waiting).length;
  if (held > 0) return { caption: `holding back ${held}`, severity: "warning" as const };
  const awaited = bank.parts.find(isOpen)?.awaited ?? [];
  if (awaited.length > 0)
    return { caption: `needs ${plural(awaited.length, "{n} marker", "{n} markers")}` };
  return rateOf(bank) === 0 && bank.peers.length > 1
    ? { caption: `pays ${payeeOf(bank)} next` }
    : {};
}

export const renderer = createRenderer<Bank, BankDisk>({
  body: "database",
  room: { rows: 3 },
  stateStyles,
  logEvents,
  help,
  message: createMessageRenderer(messages),
  view: (bank) => ({ ...stored(bank), ...statusOf(bank) }),
  down: stored,
});

export const legend = createLegend([stateStyles], messages);
