/** How the bank, its clients and what goes between them show. */
import {
  inMemory,
  messageFields,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  type Badge,
  type Cell,
  type Field,
  type Glyph,
  type LegendEntry,
  type MessageStyles,
  type StateStyle,
} from "#sdk";
import type { PayerContext } from "./client.ts";
import { bankLogEvents, help, payerLogEvents, rowHelp } from "./text.ts";
import type { BankMessage, Guarantee } from "./messages.ts";
import { named } from "./names.ts";
import type { Accounts, BankContext, BankDisk, Job, Request } from "./state.ts";

export const bankLegend: readonly LegendEntry[] = [
  { label: "bank (server)", tone: "leader", shape: "hexagon" },
  { label: "bank, writing to disk", tone: "candidate", shape: "hexagon" },
  { label: "client", tone: "client", shape: "rounded" },
  { label: "down", tone: "crashed", shape: "circle" },
  { label: "Transfer: copies share a mark", tone: "client", glyph: "triangle" },
  { label: "the next Transfer", tone: "client", glyph: "star" },
  { label: "Done", tone: "leader", glyph: "circle" },
  { label: "Refused", tone: "candidate", glyph: "cross" },
];

/** The marks of requests, one after the other: copies of one request look alike, two requests in a row do not. */
const MARKS: readonly Glyph[] = ["triangle", "star", "square", "diamond"];

const styles: MessageStyles<BankMessage> = {
  Transfer: {
    glyph: "triangle",
    tone: "client",
    label: ({ id, to, amount }) => `${id === null ? "" : `${id}: `}${amount} → ${to}`,
    varies(transfer) {
      const shown = { ...transfer, id: transfer.id ?? "none" };
      return { glyph: MARKS[transfer.op % MARKS.length]!, fields: messageFields(shown) };
    },
  },
  Done: { glyph: "circle", tone: "leader", label: ({ op }) => `Done ${op}` },
  Refused: { glyph: "cross", tone: "candidate", label: ({ op }) => `Refused ${op}` },
};
const message = createMessageRenderer(styles);

// ── The bank ──────────────────────────────────────────────────────────────────────────────────────────────────

export const bankRenderer = createRenderer<BankContext, BankDisk>({
  body: "database",
  stateStyles: {
    serving: { role: "server", tone: "leader", shape: "hexagon" },
    writing: { role: "server", tone: "candidate", shape: "hexagon", ring: "diskWrite" },
  },
  logEvents: bankLogEvents,
  help,
  message,
  view: (bank) => {
    const { accounts, answered, queue, job } = bank;
    return {
      caption: captionOf(bank),
      cells: cellsOf(accounts, job),
      fields: [
        ...diskFields(accounts, answered),
        ...(job ? inMemory({ writes: describeRequest(job.request) }) : []),
        ...inMemory({ waiting: queue.map(describeRequest).join(", ") || null }),
      ],
    };
  },
  down: ({ accounts = {}, answered = {} }) => ({
    cells: cellsOf(accounts, null),
    fields: diskFields(accounts, answered),
  }),
});

/** By name. */
function sorted<T>(rows: Readonly<Record<string, T>>): [string, T][] {
  return Object.entries(rows).toSorted(([a], [b]) => (a < b ? -1 : 1));
}

function captionOf({ answered, queue, job }: BankContext): string {
  if (job?.answer === "Refused") return `writes that ${named(job.request.client)} was refused`;
  if (job) {
    const what = `${job.request.client} → ${job.request.to} ${job.request.amount}`;
    return queue.length === 0
      ? `writes ${what}`
      : `writes ${what}, ${plural(queue.length, "{n} waits", "{n} wait")}`;
  }
  const rows = sorted(answered).map(([client, { id }]) => `${initial(client)} ${id}`);
  return rows.length === 0 ? "knows no ids" : `knows ${rows.join(" · ")}`;
}

/** There is little room under a node. */
function initial(name: string): string {
  return named(name).charAt(0);
}

/** One cell an account, by its initial. While a transfer is half on disk, its two are at risk. */
function cellsOf(accounts: Accounts, job: Job | null): Cell[] {
  const half = job !== null && job.debited && !job.credited;
  return sorted(accounts).map(([account, coins], i) => ({
    text: `${initial(account)} ${coins}`,
    column: account,
    epoch: i,
    settled: !half || (account !== job.request.client && account !== job.request.to),
    title: `${named(account)} holds ${plural(coins, "{n} coin", "{n} coins")}`,
  }));
}

/** The accounts, and the dedupe table with a row for each client. */
function diskFields(accounts: Accounts, answered: BankContext["answered"]): Field[] {
  return [
    ...sorted(accounts).flatMap(([account, coins]) => onDisk([account, coins, rowHelp.account])),
    ...sorted(answered).flatMap(([client, { id, answer, durable }]) =>
      (durable ? onDisk : inMemory)([
        `answered ${client}`,
        `${id}: ${answer}`,
        `The dedupe table: the id of this client's last request, and its answer. ${durable ? "On disk." : "In memory only: a crash forgets it."}`,
      ]),
    ),
  ];
}

function describeRequest({ client, id, to, amount }: Request): string {
  return id === null ? `${client} → ${to} ${amount}` : `${client} ${id}: → ${to} ${amount}`;
}

// ── Clients ───────────────────────────────────────────────────────────────────────────────────────────────────

const BADGES: Readonly<Record<Guarantee, Badge>> = {
  "at-most-once": { text: "≤ 1", title: "at most once: it asks only once, with an id" },
  "at-least-once": {
    text: "≥ 1",
    title: "at least once: it asks until it is answered, without an id",
  },
  "effectively-once": {
    text: "= 1",
    title: "effectively once: it asks until it is answered, with an id",
  },
};

const client = { role: "client", tone: "plain", shape: "rounded" } satisfies StateStyle;

export const payerRenderer = createRenderer<PayerContext, { op: number }>({
  body: "user",
  stateStyles: { starting: client, idle: client, asking: { ...client, tone: "client" } },
  logEvents: payerLogEvents,
  help,
  message,
  view(payer, stateName) {
    const { op, payment, attempts, queue, parameters } = payer;
    const isWaiting = stateName === "asking";
    const guarantee = isWaiting ? payer.guarantee : (parameters["mode"] as Guarantee);
    return {
      tone: "client",
      badge: BADGES[guarantee],
      ...(op === 0 ? {} : { caption: isWaiting ? pendingCaption(payer) : outcomeCaption(payer) }),
      ...(isWaiting ? { ring: guarantee === "at-most-once" ? "patience" : "resendInterval" } : {}),
      fields: [
        ...opField(op),
        ...inMemory({
          pays: isWaiting && payment ? `${payment.to} ${payment.amount}` : "nothing",
          attempts,
          guarantee,
          waiting: queue.map(({ key, value }) => `${key} ${String(value)}`).join(", ") || null,
        }),
      ],
    };
  },
  down: ({ op = 0 }) => ({ fields: opField(op) }),
});

function opField(op: number): Field[] {
  return onDisk({ "last id": op });
}

function pendingCaption({ op, payment, attempts }: PayerContext): string {
  return attempts > 1 ? `${op}: asked ${attempts}×` : `${op}: ${payment!.amount} to ${payment!.to}`;
}

function outcomeCaption({ op, last }: PayerContext): string {
  if (last === "ok") return `${op} is done`;
  return last === "fail" ? `${op} was refused` : `${op}: gave up`;
}
