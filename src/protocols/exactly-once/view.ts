/** Draws the bank with its balances, saved request IDs, and a receipt for each payment. */
import {
  inMemory,
  messageFields,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  type Cell,
  type Field,
  type MessageStyles,
  type NodeView,
  type StateStyle,
} from "#sdk";
import type { PayerContext } from "./client.ts";
import { bankLogEvents, help, payerLogEvents, rowHelp } from "./text.ts";
import type { BankMessage, Guarantee } from "./messages.ts";
import type { Accounts, BankContext, BankDisk, Job, Receipt, Request } from "./state.ts";

const idPrefix = (id: number | null): string => (id === null ? "" : `#${id} `);

const styles: MessageStyles<BankMessage> = {
  Transfer: {
    glyph: "triangle",
    tone: "client",
    label: ({ id, amount }) => `${idPrefix(id)}pay ${amount}`,
    varies(transfer) {
      const shown = { ...transfer, id: transfer.id ?? "none" };
      return { fields: messageFields(shown) };
    },
  },
  Done: { glyph: "circle", tone: "leader", label: "Done" },
  Refused: { glyph: "cross", tone: "candidate", label: "Refused" },
};
const message = createMessageRenderer(styles);

export const bankRenderer = createRenderer<BankContext, BankDisk>({
  body: "database",
  room: { rows: 4, tickets: true },
  stateStyles: {
    serving: { role: "server", tone: "follower", shape: "hexagon" },
    writing: { role: "server", tone: "candidate", shape: "hexagon", ring: "diskWrite" },
  },
  logEvents: bankLogEvents,
  help,
  message,
  view: (bank) => {
    const { accounts, answered, receipts, queue, job } = bank;
    return {
      ...statusOf(bank),
      rows: rowsOf(accounts, answered),
      tickets: ticketsOf(receipts),
      cells: cellsOf(accounts, job),
      fields: [
        ...diskFields(accounts, answered),
        ...(job ? inMemory({ writes: describeRequest(job.request) }) : []),
        ...inMemory({ waiting: queue.map(describeRequest).join(", ") || null }),
      ],
    };
  },
  down: ({ accounts = {}, saved = {}, receipts = [] }) => ({
    rows: rowsOf(accounts, saved),
    tickets: ticketsOf(receipts),
    cells: cellsOf(accounts, null),
    fields: diskFields(accounts, saved),
  }),
});

/** Returns the entries in alphabetical order. */
function sorted<T>(rows: Readonly<Record<string, T>>): [string, T][] {
  return Object.entries(rows).toSorted(([a], [b]) => (a < b ? -1 : 1));
}

/** Returns the receipts for the most recent payment. There is more than one if the bank executed a duplicate. */
function latestPayment(receipts: readonly Receipt[]): Receipt[] {
  const last = receipts.at(-1);
  return receipts.filter(({ client, op }) => client === last?.client && op === last.op);
}

/** Draws the last two receipts, or every receipt for a payment that was just repeated. */
function ticketsOf(receipts: readonly Receipt[]): NonNullable<NodeView["tickets"]> {
  const copies = latestPayment(receipts);
  return (copies.length > 1 ? copies : receipts.slice(-2)).map((receipt) => {
    const { client, op } = receipt;
    const first = receipts.find((other) => other.client === client && other.op === op);
    return {
      text: client,
      severity: first === receipt ? "plain" : "bad",
    };
  });
}

function statusOf({ answered, receipts, queue, job }: BankContext): Partial<NodeView> {
  const copies = latestPayment(receipts);
  if (copies.length > 1) {
    const times = copies.length === 2 ? "twice" : `${copies.length} times`;
    return { caption: `${copies[0]!.client} paid ${times}`, severity: "bad" };
  }
  if (job) return { caption: queue.length === 0 ? "writing" : `writing, ${queue.length} queued` };
  const isVolatile = Object.values(answered).some(({ durable }) => !durable);
  return isVolatile ? { caption: "IDs in memory", severity: "warning" } : {};
}

/** Draws a row for each balance and one for the deduplication table, which is dashed if a crash would erase it. */
function rowsOf(
  accounts: Accounts,
  answered: BankContext["answered"],
): NonNullable<NodeView["rows"]> {
  const balances = sorted(accounts).map(([account, coins]) => ({
    value: account,
    text: `${account} ${coins}`,
  }));
  const seen = sorted(answered);
  if (seen.length === 0) return balances;
  const ids = seen.map(([client, { id }]) => `${client} #${id}`).join(", ");
  const table = {
    value: "seen",
    text: seen.length === 1 ? `✓ ${ids}` : `✓ ${seen.length} IDs`,
    pending: seen.some(([, { durable }]) => !durable),
    title: `Saved request IDs: ${ids}`,
  };
  return [...balances, table];
}

/** Returns one cell for each account. Two accounts are unsettled while a transfer between them is half written. */
function cellsOf(accounts: Accounts, job: Job | null): Cell[] {
  const half = job !== null && job.debited && !job.credited;
  return sorted(accounts).map(([account, coins], i) => ({
    text: `${account.charAt(0).toUpperCase()} ${coins}`,
    column: account,
    epoch: i,
    settled: !half || (account !== job.request.client && account !== job.request.to),
    title: `${account} has ${plural(coins, "{n} coin", "{n} coins")}`,
  }));
}

/** Returns the inspector's rows for the balances and the deduplication table. */
function diskFields(accounts: Accounts, answered: BankContext["answered"]): Field[] {
  return [
    ...sorted(accounts).flatMap(([account, coins]) => onDisk([account, coins, rowHelp.account])),
    ...sorted(answered).flatMap(([client, { id, answer, durable }]) =>
      (durable ? onDisk : inMemory)([`answered ${client}`, `${id}: ${answer}`, rowHelp.answered]),
    ),
  ];
}

function describeRequest({ client, id, to, amount }: Request): string {
  return id === null ? `${client} → ${to} ${amount}` : `${client} ${id}: → ${to} ${amount}`;
}

const client = { role: "client", tone: "plain", shape: "rounded" } satisfies StateStyle;

export const payerRenderer = createRenderer<PayerContext, { op: number }>({
  body: "user",
  room: {},
  request: ({ key = "", value }) =>
    `pay ${key.replace(/^./, (letter) => letter.toUpperCase())} ${String(value)}`,
  answer: ({ outcome, operation }) =>
    outcome === "ok"
      ? { text: `Paid ${operation.key} ${String(operation.value)}`, note: undefined }
      : { text: outcome === "fail" ? "Refused" : "Did I pay?", note: undefined },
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
      ...(op === 0 ? {} : { caption: isWaiting ? pendingCaption(payer) : outcomeCaption(payer) }),
      ...(isWaiting ? { ring: guarantee === "at-most-once" ? "timeout" : "resendInterval" } : {}),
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

function pendingCaption({ payment, attempts, queue }: PayerContext): string {
  if (attempts > 1) return `Trying again (${attempts})`;
  return queue.length > 0
    ? `Tapped Pay ${queue.length + 1} times`
    : `Pay ${payment!.to} ${payment!.amount}`;
}

function outcomeCaption({ last }: PayerContext): string {
  if (last === "ok") return "done";
  return last === "fail" ? "refused" : "outcome unknown";
}
