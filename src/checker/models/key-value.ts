import type { HistoryOperation } from "../operation.ts";
import { equal, textOf } from "../value.ts";
import type { Model } from "./model.ts";

/** A key that holds nothing: absent, and read as nil or as the empty text. */
const NOTHING = "";
/** Stands for every text that no get of the history begins with. */
const UNREAD = { unread: true };

/** A store of texts by key, as MIT's course on distributed systems has it and Porcupine checks it. */
export const keyValue: Model<unknown> = {
  id: "key-value",
  title: "Key–value store",
  help: "A text for each key: get, put, append and delete; empty at first.",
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
  fingerprint: (state) => (state === UNREAD ? 0 : textOf(state)),
  readsOnly: (op) => op.f === "get",
  stateAfter: (op) =>
    op.f === "append"
      ? undefined
      : ((op.f === "get" ? op.output : op.f === "put" ? op.input : null) ?? NOTHING),
  isSource: (op, look) =>
    look.f === "get" &&
    (op.f === "put" || op.f === "append") &&
    plain(look.output).endsWith(plain(op.input)),
  // Appends that a put overwrites before anybody reads them have n! orders, and nothing tells these apart.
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
    mayYet: (state, op) => op.f !== "get" || plain(op.output ?? NOTHING).startsWith(plain(state)),
    begins(look) {
      const text = plain(look.output ?? NOTHING);
      return ({ f, key, input }) =>
        key === look.key &&
        (f === "delete" || (f === "put" && text.startsWith(plain(input ?? NOTHING))));
    },
    mayMatter(certain) {
      const seen = textsRead(certain);
      return (op) =>
        op.f === "delete" || seen.some((text) => text.includes(plain(op.input ?? NOTHING)));
    },
  },
  validate: (op) =>
    op.f === "append" && !isText(op.input) ? "an append takes a text or a number" : null,
};

/** What gets have answered, sorted, without texts that others begin with. */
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

/** What an append puts together: texts as they are. */
export function plain(value: unknown): string {
  return typeof value === "string" ? value : textOf(value);
}
