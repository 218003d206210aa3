import type { HistoryOperation } from "../operation.ts";
import type { Model } from "./model.ts";

const UP: readonly string[] = ["inc", "increment", "add"];
const DOWN: readonly string[] = ["dec", "decrement"];

/** A number that goes up and down; 0 at first. */
export const counter: Model<number> = {
  id: "counter",
  title: "Counter",
  help: "A number for each key: inc, dec or add, by 1 or by the value given, and read; 0 at first.",
  functions: [...UP, ...DOWN, "read"],
  initial: 0,
  partition: "by key",
  step(state, op) {
    if (op.f === "read")
      return op.outcome === "unknown" || (op.output ?? 0) === state ? [state] : [];
    const next = state + changeOf(op);
    // Some counters answer what they come to.
    if (op.outcome === "ok" && typeof op.output === "number" && op.output !== next) return [];
    return [next];
  },
  fingerprint: (state) => state,
  readsOnly: (op) => op.f === "read",
  stateAfter: (op) => (typeof op.output === "number" ? op.output : undefined),
  pruningHints: {
    mayYet: (state, op) => state <= Number(op.output ?? 0),
    restarts: (op) => changeOf(op) < 0,
    begins: (look) => (op) => op.key === look.key,
  },
  validate: (op) =>
    op.f === "read" && op.outcome === "ok" && typeof (op.output ?? 0) !== "number"
      ? "a counter's read answers a number, up to 2^53"
      : op.f !== "read" && op.input !== null && typeof op.input !== "number"
        ? `${op.f} takes a number`
        : null,
};

/** By how much an operation changes a counter. */
export function changeOf({ f, input }: HistoryOperation): number {
  if (f === "read") return 0;
  return (typeof input === "number" ? input : 1) * (DOWN.includes(f) ? -1 : 1);
}
