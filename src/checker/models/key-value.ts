import type { HistoryOperation } from "../operation.ts";
import { equal, canonicalString } from "../value.ts";
import type { Model } from "./model.ts";

/** The state of an absent key, which reads as nil or the empty string. */
const NOTHING = "";
/**
 * One placeholder state for all strings that aren't a prefix of any get's result. No get can have seen these strings,
 * even after more appends, so merging them shrinks the search.
 */
const UNREAD = { unread: true };

/** Models a key–value store of strings, as used in MIT's distributed systems course and checked by Porcupine. */
export const keyValue: Model<unknown> = {
  id: "key-value",
  title: "Key–value store",
  help: "One string per key: get, put, append, and delete; initially empty.",
  functions: ["get", "put", "append", "delete"],
  initial: NOTHING,
  partition: "by key",
  step(state, op) {
    switch (op.f) {
      case "put":
        return [op.input ?? NOTHING];
      case "append":
        return [joined(state, op.input)];
      case "delete":
        return [NOTHING];
      default:
        return op.outcome === "unknown" || equal(op.output ?? NOTHING, state) ? [state] : [];
    }
  },
  fingerprint: (state) => (state === UNREAD ? 0 : canonicalString(state)),
  readsOnly: (op) => op.f === "get",
  stateAfter: (op) =>
    op.f === "append"
      ? undefined
      : ((op.f === "get" ? op.output : op.f === "put" ? op.input : null) ?? NOTHING),
  isSource: (op, read) =>
    read.f === "get" &&
    (op.f === "put" || op.f === "append") &&
    plain(read.output).endsWith(plain(op.input)),
  // If n appends are overwritten before anyone reads them, their n! orders are indistinguishable. Merge the resulting
  // strings into one state, `UNREAD`, so that the search doesn't try every order.
  narrowedTo(operations) {
    const read = textsRead(operations);
    const all = read.join("");
    return {
      step(state, op) {
        if (state === UNREAD && op.f === "append") return [UNREAD];
        if (op.f === "get")
          return state === UNREAD && op.outcome === "ok" ? [] : keyValue.step(state, op);
        return keyValue
          .step(state, op)
          .map((next) => (beginsAny(read, plain(next)) ? next : UNREAD));
      },
      readsOnly: (op) => op.f === "get" || (op.f === "append" && !all.includes(plain(op.input))),
    };
  },
  pruningHints: {
    restarts: (op) => op.f === "put" || op.f === "delete",
    isReachable: (state, op) =>
      op.f !== "get" || plain(op.output ?? NOTHING).startsWith(plain(state)),
    begins(read) {
      const text = plain(read.output ?? NOTHING);
      return ({ f, key, input }) =>
        key === read.key &&
        (f === "delete" || (f === "put" && text.startsWith(plain(input ?? NOTHING))));
    },
    mayMatter(certain) {
      const seen = textsRead(certain);
      return (op) =>
        op.f === "delete" || seen.some((text) => text.includes(plain(op.input ?? NOTHING)));
    },
  },
  validate: (op) =>
    op.f === "append" && !isText(op.input) ? "an append takes a string or a number" : null,
};

/** Returns the sorted results of successful gets, omitting any that is a prefix of another. */
function textsRead(operations: readonly HistoryOperation[]): readonly string[] {
  return operations
    .filter((op) => op.f === "get" && op.outcome === "ok")
    .map((op) => plain(op.output ?? NOTHING))
    .sort()
    .filter((text, i, all) => all[i + 1]?.startsWith(text) !== true);
}

function beginsAny(sorted: readonly string[], start: string): boolean {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle]! < start) low = middle + 1;
    else high = middle;
  }
  return sorted[low]?.startsWith(start) === true;
}

function isText(value: HistoryOperation["input"]): boolean {
  return typeof value === "string" || typeof value === "number";
}

function joined(state: unknown, input: unknown): string {
  return plain(state) + plain(input);
}

/** Converts a value to the string that an append would concatenate. Strings are returned unquoted. */
export function plain(value: unknown): string {
  return typeof value === "string" ? value : canonicalString(value);
}
