/**
 * Checks a history of transactions against an isolation level. Each level forbids the anomalies below, plus those of
 * the weaker levels (Adya, Liskov & O'Neil 2000; for generalized snapshot isolation without real time, Cerone & Gotsman
 * 2018):
 *
 * - Read uncommitted: values from nowhere, duplicate elements, G0.
 * - Read committed: G1a (called a dirty update if another transaction built on it), G1b, future reads, incompatible
 *   orders, G1c.
 * - Snapshot isolation: internal, lost update, G-single, G-nonadjacent.
 * - Serializable: G2-item.
 * - Strict serializable: the real-time variants of G0, G1c, G-single, and G2-item.
 *
 * Dependencies that can't be inferred (for registers and repeated values) may hide an anomaly. For snapshot isolation
 * and above, a "yes" therefore requires successfully replaying the transactions in some order. The order comes from the
 * dependencies or, if they aren't enough, from a search.
 */
import type { Answer, Budget } from "../../verdict.ts";
import { firstCycle, IN_SESSIONS } from "./cycles.ts";
import { dependenciesOf, sessionOrderOf, type Dependency } from "./dependencies.ts";
import { DependencyGraph } from "./dependency-graph.ts";
import { LEVELS, type AnomalyProof, type Level } from "./result.ts";
import { canRun, searchOrder, type Found } from "./order-search.ts";
import { phenomena } from "./phenomena.ts";
import { isInitial, type Transaction, type Transactions } from "./transaction.ts";

export interface Isolation {
  readonly answer: Answer;
  /** For "yes" at a serializable level, the serial order as indexes into the transaction list. */
  readonly order: readonly number[] | null;
  /**
   * If the answer is "no", the anomaly found. If there are several, this is the one that violates the weakest isolation
   * level. Null if the answer came from an exhaustive search.
   */
  readonly result: AnomalyProof | null;
  readonly explored: number;
}

/** The maximum number of transactions for which a search over orders is attempted. */
const MAX_SEARCHED = 1_000;

export function isolation(transactions: Transactions, level: Level, budget: Budget): Isolation {
  const { list } = transactions;
  const rank = (each: Level) => LEVELS.indexOf(each);
  const { edges, results } = dependenciesOf(transactions);
  let graph = new DependencyGraph(transactions, edges, level === "strict-serializable");
  const levels = LEVELS.slice(0, rank(level) + 1);
  let result: AnomalyProof | null = null;
  for (const proof of [...phenomena(transactions), ...results])
    if (levels.includes(proof.level) && (!result || rank(proof.level) < rank(result.level)))
      result = proof;
  const weaker = result ? levels.slice(0, rank(result.level)) : levels;
  result = firstCycle(transactions, graph, weaker) ?? result;
  const sessions = sessionOrderOf(transactions);
  if (!result && sessions.length > 0) {
    graph = new DependencyGraph(transactions, [...edges, ...sessions], false);
    result = firstCycle(transactions, graph, levels, IN_SESSIONS);
  }
  let explored = list.length + edges.length;
  if (result) return { answer: "no", order: null, result, explored };

  const weak = level === "read-uncommitted" || level === "read-committed";
  if (weak && !isAmbiguous(transactions))
    return { answer: "yes", order: null, result: null, explored };
  const serial = rank(level) >= rank("serializable");
  const sure = [...list.keys()].filter((index) => !list[index]!.optional);
  const end = ({ called, returned }: Transaction) => (returned < Infinity ? returned : called);
  const byReturn = sure.toSorted((a, b) => end(list[a]!) - end(list[b]!));
  const likely = serial ? graph.serialOrder(byReturn) : graph.commitOrder(byReturn);
  if (likely && canRun(transactions, likely, serial))
    return { answer: "yes", order: serial ? likely : null, result: null, explored };
  if (list.length > MAX_SEARCHED) return { answer: "unknown", order: null, result: null, explored };
  const states = Math.min(budget.states, Math.ceil(20_000_000 / (list.length + 1)));
  const first = constraints(transactions, edges, level);
  const found: Found = searchOrder(transactions, first, serial, { ...budget, states });
  explored += found.explored;
  const answer = weak && found.answer === "no" ? "unknown" : found.answer;
  return {
    answer,
    order: serial && answer === "yes" ? found.order : null,
    result: null,
    explored,
  };
}

/**
 * Returns true if a repeated value makes dependencies ambiguous: a list element was appended twice, or a register read
 * has several possible sources.
 */
function isAmbiguous(transactions: Transactions): boolean {
  const { list, lists } = transactions;
  const timesWritten = (key: string, value: unknown) => transactions.writersOf(key, value).length;
  return list.some(({ actions }) =>
    actions.some(([f, key, value]) => {
      if (f !== "r") return f === "append" && timesWritten(key, value) > 1;
      return (
        !lists.has(key) && timesWritten(key, value) > (isInitial(transactions, key, value) ? 0 : 1)
      );
    }),
  );
}

/** Returns the pairs of transactions in which `from` must commit before `to`. */
function constraints(
  { list }: Transactions,
  edges: readonly Dependency[],
  level: Level,
): readonly Pick<Dependency, "from" | "to">[] {
  if (level !== "strict-serializable")
    return edges.filter(({ kind }) => kind !== "rw" || level === "serializable");
  const times = list.flatMap((a, from) =>
    list.flatMap((b, to) => (a.returned < b.called ? [{ from, to }] : [])),
  );
  return [...edges, ...times];
}
