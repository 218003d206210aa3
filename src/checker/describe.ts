/** Describes operations and verdicts in English, both for beginners (ELI5, "explain like I'm five") and for experts. */
import { listOf } from "../sim/text/plural.ts";
import { formatSeconds } from "../sim/time.ts";
import { actionsOf, type History, type HistoryOperation } from "./operation.ts";
import { equal, isMap } from "./value.ts";

interface Explanation {
  readonly eli5: string;
  readonly expert: string;
}

/**
 * Explains why a search ended without a verdict.
 *
 * @param outOfMemory Whether the search hit the memory limit rather than the state or time limit.
 * @param keys The keys that are still undecided.
 */
export function outOfBudget(outOfMemory: boolean, keys: readonly string[] = []): Explanation {
  const more = keys.length > 5 ? ` and ${keys.length - 5} more` : "";
  const which =
    keys.length === 0
      ? ""
      : ` Undecided keys: ${keys.slice(0, 5).join(", ")}${more}. No other key has a violation.`;
  return {
    eli5: `There are too many possible orders, so the search stopped without an answer.${which}`,
    expert: `${outOfMemory ? "The memory limit was reached" : "The search budget ran out"} before an order was found or all orders were ruled out.${which}`,
  };
}

/**
 * Returns a sentence that contrasts the values a register could have held with the value that `op` saw, such as "During
 * this read the register could hold only 1 or 2, not 3."
 */
export function describePossible(
  op: HistoryOperation,
  possible: readonly unknown[],
  seen: unknown,
): string {
  const list = listOf(possible.map(formatValue), "or");
  return `During this ${op.f} the register could hold only ${list}, not ${formatValue(seen)}.`;
}

/** The wording for each function `f`: a clause template ({0} is the process, {1} is the value) and a noun. */
const WORDS: Readonly<Record<string, readonly [clause: string, noun: string]>> = {
  read: ["{0} read {1}", "read"],
  get: ["{0} read {1}", "read"],
  contains: ["{0} asked for {1}", "lookup"],
  balance: ["{0} read the balance {1}", "balance check"],
  write: ["{0} wrote {1}", "write"],
  put: ["{0} wrote {1}", "write"],
  append: ["{0} appended {1}", "append"],
  delete: ["{0} deleted {1}", "deletion"],
  cas: ["{0} set {1}", "cas"],
  enqueue: ["{0} enqueued {1}", "enqueue"],
  dequeue: ["{0} dequeued {1}", "dequeue"],
  drain: ["{0} drained {1}", "drain"],
  acquire: ["{0} took the lock {1}", "lock"],
  release: ["{0} released the lock {1}", "release"],
  add: ["{0} added {1}", "add"],
  remove: ["{0} removed {1}", "removal"],
  transfer: ["{0} transferred {1}", "transfer"],
  generate: ["{0} generated {1}", "ID"],
  txn: ["{0} ran {1}", "transaction"],
};

const READS = new Set(["read", "get"]);
/** The operations that return nil when there is nothing to read or dequeue. */
const MAY_ANSWER_NIL = new Set([...READS, "dequeue"]);
const WRITES = new Set(["write", "put"]);
const LONG = 40;

/** Formats a process name. A purely numeric name gets a prefix, as in "process 3". */
export function nameOf(process: string): string {
  return /^\d+$/.test(process) ? `process ${process}` : process;
}

/** Formats a value for an explanation, abbreviating long values. */
export function formatValue(value: unknown): string {
  if (value === null || value === undefined) return "nil";
  // Don't abbreviate a small map of numbers, such as bank balances, because users need to compare every entry.
  if (
    isMap(value) &&
    Object.keys(value).length <= 12 &&
    Object.values(value).every(Number.isFinite)
  )
    return `{${Object.entries(value)
      .map(([name, each]) => `${name}: ${String(each)}`)
      .join(", ")}}`;
  const text = typeof value === "string" ? value : JSON.stringify(value);
  if (text === "") return "nothing";
  return text.length > LONG ? `${text.slice(0, LONG / 2)}…${text.slice(-LONG / 2)}` : text;
}

/** Describes an operation as a clause, such as `c2 read 1` or `process 3 set 1 to 4`. */
export function describeHistoryOperation(op: HistoryOperation, withKey = false): string {
  const who = nameOf(op.process);
  const where = withKey && op.key !== null ? ` (${op.key})` : "";
  if (op.label !== undefined) return `${who} ran ${op.label}`;
  if (op.f === "get-and-append")
    return `${who} appended ${formatValue(op.input)}${answers(op) ? ` to ${formatValue(op.output)}` : ""}${where}`;
  if (op.f === "txn")
    return `${who} ran ${actionsOf(op)
      .map(([f, key, value]) => `${f} ${key} ${formatValue(value)}`)
      .join(", ")}`;
  if (op.f === "cas" && Array.isArray(op.input)) {
    const [expected, next] = op.input as readonly unknown[];
    const rejected = op.outcome === "fail" || op.output === false;
    return rejected
      ? `${who} could not set ${formatValue(expected)} to ${formatValue(next)}${where}`
      : `${who} set ${formatValue(expected)} to ${formatValue(next)}${where}`;
  }
  if (op.f === "add" && typeof op.output === "number" && op.input !== null)
    return `${who} added ${formatValue(op.input)} and got ${op.output}${where}`;
  const value = op.outcome === "ok" && op.output !== undefined ? op.output : op.input;
  const silent = (value ?? null) === null && !(answers(op) && MAY_ANSWER_NIL.has(op.f));
  const known = WORDS[op.f];
  const clause = known ? known[0] : `{0} ${op.f} {1}`;
  // Pass functions to `replace`, because it treats a dollar sign in a replacement string as a pattern.
  const description = silent
    ? clause.replace(" {1}", "")
    : clause.replace("{1}", () => formatValue(value));
  return `${description.replace("{0}", () => who)}${where}`;
}

/** Describes an operation with its key, and adds the outcome if it wasn't ok. */
export function describeWithOutcome(op: HistoryOperation): string {
  return (
    describeHistoryOperation(op, true) +
    { ok: "", fail: op.f === "cas" ? "" : ", which failed", unknown: ", with unknown outcome" }[
      op.outcome
    ]
  );
}

/** Describes an operation as a possessive phrase, such as `c1's write of 2`. */
export function possessivePhrase(op: HistoryOperation): string {
  return `${nameOf(op.process)}'s ${nounPhrase(op)}`;
}

/** Describes an operation as a noun phrase, such as `write of 2`. */
function nounPhrase(op: HistoryOperation): string {
  if (op.label !== undefined) return op.label;
  if (op.f === "cas" && Array.isArray(op.input))
    return `cas from ${op.input.map(formatValue).join(" to ")}`;
  if (op.f === "get-and-append") return `append of ${formatValue(op.input)}`;
  const noun = WORDS[op.f]?.[1] ?? op.f;
  const value = answers(op) ? op.output : op.input;
  return value === null || value === undefined ? noun : `${noun} of ${formatValue(value)}`;
}

function answers(op: HistoryOperation): boolean {
  return op.outcome === "ok" && op.output !== undefined;
}

function at(op: HistoryOperation, which: "called" | "returned"): string {
  const time = op.time?.[which];
  return time === undefined || time === null ? "" : ` at ${formatSeconds(time)}`;
}

/**
 * Returns the closing sentence of an expert explanation, which says that no valid order exists.
 *
 * @param sources The operations that produced the values in `evidence`, or null if they weren't determined.
 */
function proof(
  evidence: readonly HistoryOperation[],
  sources: readonly number[] | null,
  kept: "real time" | "programs",
): string {
  const count = evidence.length + (sources?.length ?? 0);
  if (count === 1) return "No other operation explains it.";
  const order = kept === "real time" ? "real time" : "program order";
  const whatever = sources === null ? ", regardless of the other operations" : "";
  return `No order of these ${count} operations that respects ${order} explains every result${whatever}.`;
}

/**
 * Explains why a history is not linearizable.
 *
 * @param evidence A set of operations that has no valid order.
 * @param last The operation whose result first made the history invalid, or null if it wasn't determined.
 * @param held A sentence about the values that the object could have held, or an empty string.
 */
export function describeViolation(
  history: History,
  evidence: readonly HistoryOperation[],
  last: HistoryOperation | null,
  sources: readonly number[] | null,
  held: string,
): Explanation {
  const offender = last ?? latest(evidence);
  const description = `${describeHistoryOperation(offender, true)}${at(offender, "returned")}`;
  const end = `${held} ${proof(evidence, sources, "real time")}`.trim();
  if (offender.outcome === "fail" && !isRejectedCas(offender))
    return {
      eli5: `${nameOf(offender.process)} was told that its ${nounPhrase(offender)} had failed, but somebody saw its effect.`,
      expert: `${possessivePhrase(offender)} was reported to have failed${at(offender, "returned")}, but its effect had been seen. ${end}`,
    };
  const out = outOfThinAir(history, offender);
  if (out !== null)
    return { eli5: `${description}, ${out}.`, expert: `${description}, ${out}. ${end}` };
  const before = acknowledgedBefore(evidence, offender);
  if (before === undefined)
    return {
      eli5: `${description}, which is impossible no matter what happened first.`,
      expert: `${description}, which doesn't fit anywhere in the order. ${end}`,
    };
  if (READS.has(before.f))
    return {
      eli5: `${description}, although ${describeHistoryOperation(before)} earlier.`,
      expert: `${description} although ${describeHistoryOperation(before)}${at(before, "returned") || " earlier"}. ${end}`,
    };
  return {
    eli5: `${description}, although ${nameOf(before.process)} had been told${at(before, "returned")} that its ${nounPhrase(before)} was done.`,
    expert: `${description} although ${possessivePhrase(before)} had been acknowledged${at(before, "returned")}. ${end}`,
  };
}

/** Explains why a history is not sequentially consistent. */
export function describeSequentialViolation(
  history: History,
  evidence: readonly HistoryOperation[],
  sources: readonly number[] | null,
): Explanation {
  const offender = latest(evidence);
  const description = describeHistoryOperation(offender, true);
  const out = outOfThinAir(history, offender);
  const end = proof(evidence, sources, "programs");
  if (out !== null)
    return { eli5: `${description}, ${out}.`, expert: `${description}, ${out}. ${end}` };
  return {
    eli5: `${description}, and no single story fits that and what the others saw.`,
    expert: `${description}, which doesn't fit anywhere in the order. ${end}`,
  };
}

function isRejectedCas(op: HistoryOperation): boolean {
  return op.f === "cas" && op.output === false;
}

function latest(ops: readonly HistoryOperation[]): HistoryOperation {
  return ops.reduce((a, b) => ((b.returned ?? Infinity) > (a.returned ?? Infinity) ? b : a));
}

/**
 * Returns a clause such as "which nobody wrote" if `op` read a register value that no write could have supplied.
 * Otherwise returns null.
 */
function outOfThinAir(history: History, op: HistoryOperation): string | null {
  if (op.f !== "read" || op.output === null || op.output === undefined) return null;
  const others = history.operations.filter(
    (operation) => operation.key === op.key && operation !== op,
  );
  if (!others.some((other) => other.f === "write")) return null;
  const began = history.initially?.some(
    (operation) => operation.key === op.key && equal(operation.input, op.output),
  );
  if (began) return null;
  const wrote = (each: HistoryOperation) =>
    (each.f === "write" && equal(each.input, op.output)) ||
    (each.f === "cas" && Array.isArray(each.input) && equal(each.input[1], op.output));
  const writers = others.filter(wrote);
  if (writers.length === 0) return "which nobody wrote";
  if (writers.every((writer) => writer.called > (op.returned ?? Infinity)))
    return "before anybody wrote it";
  if (writers.every((writer) => writer.outcome === "fail")) return "although that write had failed";
  return null;
}

/**
 * Finds an operation that contradicts the invalid operation, `offender`. It must have a different value and must have
 * succeeded before `offender` was called. Picks the latest such update, or else the latest such read.
 */
function acknowledgedBefore(
  evidence: readonly HistoryOperation[],
  offender: HistoryOperation,
): HistoryOperation | undefined {
  const before = evidence
    .filter(
      (op) =>
        op.outcome === "ok" &&
        op.returned !== null &&
        op.returned < offender.called &&
        !hasSameValue(op, offender),
    )
    .sort((a, b) => b.returned! - a.returned!);
  return before.find((op) => !READS.has(op.f)) ?? before[0];
}

/** Returns true if `offender` is a read and `op` read or wrote the same value. */
function hasSameValue(op: HistoryOperation, offender: HistoryOperation): boolean {
  if (!READS.has(offender.f)) return false;
  const value = READS.has(op.f) ? op.output : WRITES.has(op.f) ? op.input : undefined;
  return value !== undefined && equal(value ?? null, offender.output ?? null);
}
