/**
 * The history of transactions as their clients know it: what they have sent and what they were told. The judge of histories finds the
 * anomalies in it and knows nothing of the store. A row's version is known by the transaction that wrote it.
 */
import {
  defineChecks,
  isolation,
  transactionsOf,
  type ObservedEvent,
  type HistoryOperation,
  type Level,
  type MicroOperation,
  type ViolationEvidence,
  type StepView,
  type World,
} from "#sdk";
import { describeAnomaly, type logEvents } from "./text.ts";
import type { Answer, Statement, TransactionMessage } from "./messages.ts";
import { nameOf } from "./store.ts";

/** A transaction. It counts as failed until its commit is sent, and as unknown until that is answered. */
interface Entry extends HistoryOperation {
  readonly input: readonly MicroOperation[];
  readonly name: string;
  /** How many statements were sent and answers received, without repeats. */
  readonly messages: number;
}

export interface History {
  readonly entries: readonly Entry[];
  readonly anomalies: number;
  /** The latest anomaly, with the weakest level that forbids it. */
  readonly found: (ViolationEvidence & { readonly name: string; readonly level: Level }) | null;
}

export const NO_HISTORY: History = { entries: [], anomalies: 0, found: null };

/** About so many of the latest transactions are judged. */
const MAX_TRANSACTIONS = 24;

function entryOf(
  process: string,
  name: string,
  id: number,
  input: readonly MicroOperation[],
): Entry {
  const operation = { id, process, f: "txn", key: null, called: id, returned: id, output: null };
  return { ...operation, input, name, messages: 0, outcome: "fail" };
}

/** Stand-ins for the writers that have left the history, but whose versions are still read. */
function earlier(entries: readonly Entry[]): readonly Entry[] {
  const known = new Set<unknown>([null, ...entries.map(({ name }) => name)]);
  const writes = new Map<string, MicroOperation>();
  for (const [, key, writer] of entries.flatMap(({ input }) => input))
    if (!known.has(writer)) writes.set(`${key} ${writer as string}`, ["w", key, writer]);
  return [...writes.values()].map((w, i) => ({ ...entryOf("", "", -1 - i, [w]), outcome: "ok" }));
}

/** A client has learnt that this transaction succeeded. */
function succeed(
  history: History,
  own: Entry,
  event: ObservedEvent<"send" | "deliver" | "return">,
): History {
  const ended: Entry = { ...own, outcome: "ok", returned: event.id };
  const entries = history.entries.map((entry) => (entry === own ? ended : entry));
  const transactions = transactionsOf({ operations: [...earlier(entries), ...entries] });
  const { result, answer } = isolation(transactions, "serializable", { states: 2_000 });
  if (answer !== "no") return { ...history, entries };
  const parts = entries.filter(({ id }) => result?.ids.includes(id) ?? true);
  const who = [...new Set(parts.map(({ process }) => process))];
  const nodes = event.node === "tester" ? [event.node] : [...new Set([event.node, ...who])];
  const { anomaly = "", level = "serializable" } = result ?? {};
  const found = { ...describeAnomaly(anomaly, who), level, nodes, events: [event.id] };
  // Without the transactions that showed it, the same anomaly is not found again.
  const rest = entries.filter(({ outcome }) => outcome !== "ok");
  return { entries: rest, anomalies: history.anomalies + 1, found };
}

function add(
  history: History,
  message: Statement | Answer,
  event: ObservedEvent<"send" | "deliver">,
): History {
  const { txn, step, type } = message;
  const name = nameOf(txn);
  const { entries } = history;
  const own = entries.find((entry) => entry.name === name) ?? entryOf(txn.by, name, event.id, []);
  const messages = own.messages + 1;
  if (own.outcome === "ok" || messages !== 2 * step - Number(event.type === "send")) return history;
  if (type === "Committed") return succeed(history, own, event);
  const input = [...own.input];
  if ("rows" in message) for (const { key, writer } of message.rows) input.push(["r", key, writer]);
  if ("values" in message) for (const key in message.values) input.push(["w", key, name]);
  const outcome = type === "Commit" || type === "Replace" ? "unknown" : "fail";
  // Only a client's own transactions push out its old ones, so that a slow one is still judged.
  const kept = entries.filter(
    (entry, i) => entry.process !== txn.by || i > entries.length - MAX_TRANSACTIONS,
  );
  const next: Entry = { ...own, input, messages, outcome, returned: event.id };
  return { ...history, entries: [...kept.filter((entry) => entry !== own), next] };
}

const follow = defineChecks<typeof logEvents, TransactionMessage>().defineReducer<History>({
  send: { Read: add, Write: add, Replace: add, Commit: add },
  deliver: { Rows: add, Written: add, Committed: add, Aborted: add },
  // At a document store, an operation that only reads ends with its last answer, without a commit.
  return(history, event) {
    const own = history.entries.at(-1);
    return own?.returned === event.cause && own.outcome === "fail"
      ? succeed(history, own, event)
      : history;
  },
});

/** All promises remember the same history, so that each step is judged once. */
const checked = new WeakMap<StepView, readonly [before: History, after: History]>();

/** The history after a step. */
export function followHistory(before: History, step: StepView, world: World): History {
  if (checked.get(step)?.[0] !== before) checked.set(step, [before, follow(before, step, world)]);
  return checked.get(step)![1];
}
