/** Operations and verdicts in sentences, at both levels. */
import { formatSeconds } from "../sim/time.ts";
import { actionsOf, type History, type HistoryOperation } from "./operation.ts";
import { equal, isMap } from "./value.ts";

interface Explanation {
  readonly eli5: string;
  readonly expert: string;
}

/** @param ofMemory whether memory ran out before states or time did. @param keys those that are undecided. */
export function outOfBudget(ofMemory: boolean, keys: readonly string[] = []): Explanation {
  const more = keys.length > 5 ? ` and ${keys.length - 5} more` : "";
  const which =
    keys.length === 0
      ? ""
      : ` Undecided keys: ${keys.slice(0, 5).join(", ")}${more}. No other key has a violation.`;
  return {
    eli5: `There are too many possible orders; the search ended before it knew.${which}`,
    expert: `${ofMemory ? "The memory limit was reached" : "The budget was spent"} before an order was found or all orders were ruled out.${which}`,
  };
}

/** What a register could hold while an operation ran, beside what that found. */
export function describePossible(
  op: HistoryOperation,
  possible: readonly unknown[],
  seen: unknown,
): string {
  const values = possible.map(formatValue);
  const list = [values.slice(0, -1).join(", "), values.at(-1)].filter(Boolean).join(" or ");
  return `During this ${op.f} the register could hold only ${list}, not ${formatValue(seen)}.`;
}

/** What each `f` does, as a clause: who, and a value where there is one; and as a noun. */
const WORDS: Readonly<Record<string, readonly [clause: string, noun: string]>> = {
  read: ["{0} read {1}", "read"],
  get: ["{0} read {1}", "read"],
  contains: ["{0} asked for {1}", "look for"],
  balance: ["{0} read the balance {1}", "look at the balance"],
  write: ["{0} wrote {1}", "write"],
  put: ["{0} wrote {1}", "write"],
  append: ["{0} appended {1}", "append"],
  delete: ["{0} deleted {1}", "deletion"],
  cas: ["{0} set {1}", "cas"],
  enqueue: ["{0} enqueued {1}", "enqueue"],
  dequeue: ["{0} dequeued {1}", "dequeue"],
  drain: ["{0} drained {1}", "drain"],
  acquire: ["{0} took the lock {1}", "lock"],
  release: ["{0} gave the lock back {1}", "release"],
  add: ["{0} added {1}", "add"],
  remove: ["{0} removed {1}", "removal"],
  transfer: ["{0} transferred {1}", "transfer"],
  txn: ["{0} ran {1}", "transaction"],
};

const LOOKS = new Set(["read", "get"]);
/** What answers nil when there is nothing. */
const MAY_ANSWER_NIL = new Set([...LOOKS, "dequeue"]);
const WRITES = new Set(["write", "put"]);
const LONG = 40;

/** A process by its name; one that is only a number is called a process. */
export function nameOf(process: string): string {
  return /^\d+$/.test(process) ? `process ${process}` : process;
}

/** A value as sentences show it. */
export function formatValue(value: unknown): string {
  if (value === null || value === undefined) return "nil";
  // Balances are compared account by account, so none is cut out.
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

/** A whole clause: `c2 read 1`, `process 3 set 1 to 4`. */
export function describeHistoryOperation(op: HistoryOperation, withKey = false): string {
  const who = nameOf(op.process);
  const where = withKey && op.key !== null ? ` (${op.key})` : "";
  if (op.label !== undefined) return `${who} ran ${op.label}`;
  if (op.f === "txn")
    return `${who} ran ${actionsOf(op)
      .map(([f, key, value]) => `${f} ${key} ${formatValue(value)}`)
      .join(", ")}`;
  if (op.f === "cas" && Array.isArray(op.input)) {
    const [expected, next] = op.input as readonly unknown[];
    const refused = op.outcome === "fail" || op.output === false;
    return refused
      ? `${who} could not set ${formatValue(expected)} to ${formatValue(next)}${where}`
      : `${who} set ${formatValue(expected)} to ${formatValue(next)}${where}`;
  }
  const value = op.outcome === "ok" && op.output !== undefined ? op.output : op.input;
  const silent = (value ?? null) === null && !(answers(op) && MAY_ANSWER_NIL.has(op.f));
  const known = WORDS[op.f];
  const clause = known ? known[0] : `{0} ${op.f} {1}`;
  // Functions: a value may have a dollar sign, which means something to "replace".
  const told = silent
    ? clause.replace(" {1}", "")
    : clause.replace("{1}", () => formatValue(value));
  return `${told.replace("{0}", () => who)}${where}`;
}

/** The same with its key, and how it ended where that was not ok. */
export function describeWithOutcome(op: HistoryOperation): string {
  return (
    describeHistoryOperation(op, true) +
    { ok: "", fail: op.f === "cas" ? "" : ", which failed", unknown: ", with unknown outcome" }[
      op.outcome
    ]
  );
}

/** What happened, as something that somebody did: `c1's write of 2`. */
function possessivePhrase(op: HistoryOperation): string {
  return `${nameOf(op.process)}'s ${nounPhrase(op)}`;
}

/** `write of 2`. */
function nounPhrase(op: HistoryOperation): string {
  if (op.label !== undefined) return op.label;
  if (op.f === "cas" && Array.isArray(op.input))
    return `cas from ${op.input.map(formatValue).join(" to ")}`;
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

/** @param sources what the culprits' answers come from; null where that was not found out. */
function proof(
  evidence: readonly HistoryOperation[],
  sources: readonly number[] | null,
  kept: "real time" | "programs",
): string {
  const count = evidence.length + (sources?.length ?? 0);
  if (count === 1) return "Nothing that happened explains it.";
  const order = kept === "real time" ? "real time" : "each process's own order";
  const whatever = sources === null ? ", whatever the others did" : "";
  return `No order of these ${count} operations that keeps ${order} explains every answer${whatever}.`;
}

/**
 * Why a history is not linearizable.
 *
 * @param culprits operations that together have no order.
 * @param last the one whose answer left the history without order; null when that could not be found out.
 * @param held a sentence on what the object could hold, or nothing.
 */
export function accuse(
  history: History,
  evidence: readonly HistoryOperation[],
  last: HistoryOperation | null,
  sources: readonly number[] | null,
  held: string,
): Explanation {
  const accused = last ?? latest(evidence);
  const said = `${describeHistoryOperation(accused, true)}${at(accused, "returned")}`;
  const end = `${held} ${proof(evidence, sources, "real time")}`.trim();
  if (accused.outcome === "fail" && !isRefusedCas(accused))
    return {
      eli5: `${nameOf(accused.process)} was told that its ${nounPhrase(accused)} had failed, and yet it was seen.`,
      expert: `${possessivePhrase(accused)} was reported to have failed${at(accused, "returned")}, but its effect had been seen. ${end}`,
    };
  const out = outOfThinAir(history, accused);
  if (out !== null) return { eli5: `${said}, ${out}.`, expert: `${said}, ${out}. ${end}` };
  const before = acknowledgedBefore(evidence, accused);
  if (before === undefined)
    return {
      eli5: `${said}, and that cannot be, whatever happened first.`,
      expert: `${said}, which cannot be placed. ${end}`,
    };
  if (LOOKS.has(before.f))
    return {
      eli5: `${said}, although ${describeHistoryOperation(before)} before.`,
      expert: `${said} although ${describeHistoryOperation(before)}${at(before, "returned") || " before"}. ${end}`,
    };
  return {
    eli5: `${said}, although ${nameOf(before.process)} had been told${at(before, "returned")} that its ${nounPhrase(before)} was done.`,
    expert: `${said} although ${possessivePhrase(before)} had been acknowledged${at(before, "returned")}. ${end}`,
  };
}

/** Why a history is not sequentially consistent. */
export function accuseWithoutTime(
  history: History,
  evidence: readonly HistoryOperation[],
  sources: readonly number[] | null,
): Explanation {
  const accused = latest(evidence);
  const said = describeHistoryOperation(accused, true);
  const out = outOfThinAir(history, accused);
  const end = proof(evidence, sources, "programs");
  if (out !== null) return { eli5: `${said}, ${out}.`, expert: `${said}, ${out}. ${end}` };
  return {
    eli5: `${said}, and no single story fits that and what the others saw.`,
    expert: `${said}. ${end}`,
  };
}

function isRefusedCas(op: HistoryOperation): boolean {
  return op.f === "cas" && op.output === false;
}

function latest(ops: readonly HistoryOperation[]): HistoryOperation {
  return ops.reduce((a, b) => ((b.returned ?? Infinity) > (a.returned ?? Infinity) ? b : a));
}

/** Said of a register's read of a value that nobody wrote. */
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

/** What contradicts the accused: the last change with another value, else the last look, that had ended before it. */
function acknowledgedBefore(
  evidence: readonly HistoryOperation[],
  accused: HistoryOperation,
): HistoryOperation | undefined {
  const before = evidence
    .filter(
      (op) =>
        op.outcome === "ok" &&
        op.returned !== null &&
        op.returned < accused.called &&
        !saysTheSame(op, accused),
    )
    .sort((a, b) => b.returned! - a.returned!);
  return before.find((op) => !LOOKS.has(op.f)) ?? before[0];
}

/** Whether one operation's value is the very value that the other is about. */
function saysTheSame(op: HistoryOperation, accused: HistoryOperation): boolean {
  if (!LOOKS.has(accused.f)) return false;
  const value = LOOKS.has(op.f) ? op.output : WRITES.has(op.f) ? op.input : undefined;
  return value !== undefined && equal(value ?? null, accused.output ?? null);
}
