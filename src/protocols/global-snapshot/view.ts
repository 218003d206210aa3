/** How banks and their messages show. */
import {
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type MessageStyles,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import { payeeOf, rateOf } from "./machine.ts";
import { CAPITAL, inChannels, type Bank, type BankDisk, type BankMessage } from "./state.ts";

const stateStyles = {
  idle: { role: "bank", tone: "follower", shape: "circle", legend: "bank, with its balance" },
  recording: { role: "recording", tone: "candidate", shape: "dashed", legend: "awaits a marker" },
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
    legend: "acknowledgement of the channel",
  },
};

/** What its disk tells, whether it is up or down. */
function stored({ balance = CAPITAL, parts = [], channels = {} }: Partial<BankDisk>) {
  const part = parts.at(-1);
  const title = `its balance in snapshot ${part?.snapshot}`;
  return {
    badge: { text: String(balance), title: `balance: ${balance} coins` },
    cells: part ? [{ text: `rec. ${part.balance}`, epoch: 2, settled: true, title }] : [],
    fields: onDisk({
      balance,
      snapshot: part?.snapshot ?? null,
      "recorded balance": part?.balance ?? null,
      "recorded in channels": part ? inChannels(part) : null,
      "awaits markers of": part?.awaited.join(" ") || null,
      "held back": Object.values(channels).flatMap(({ waiting }) => waiting).length,
    }),
  };
}

export const renderer = createRenderer<Bank, BankDisk>({
  body: "database",
  stateStyles,
  logEvents,
  help,
  message: createMessageRenderer(messages),
  view: (bank) => ({
    ...stored(bank),
    ...(rateOf(bank) === 0 && bank.peers.length > 1 && { caption: `pays ${payeeOf(bank)} next` }),
  }),
  down: stored,
});

export const legend = createLegend([stateStyles], messages);
