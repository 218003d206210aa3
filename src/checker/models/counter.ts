import type { HistoryOperation } from "../operation.ts";
import type { Model } from "./model.ts";

const UP: readonly string[] = ["inc", "increment", "add"];
const DOWN: readonly string[] = ["dec", "decrement"];

/** Models a counter that starts at 0 and can go up or down. */
export const counter: Model<number> = {
  id: "counter",
  title: "Counter",
  help: "One number per key: inc, dec, or add (by 1 or by the given value), and read; initially 0.",
  functions: [...UP, ...DOWN, "read"],
  initial: 0,
  partition: "by key",
  step(state, op) {
    if (op.f === "read")
      return op.outcome === "unknown" || (op.output ?? 0) === state ? [state] : [];
    const next = state + changeOf(op);
    // Some counters return the new value.
    if (op.outcome === "ok" && typeof op.output === "number" && op.output !== next) return [];
    return [next];
  },
  fingerprint: (state) => state,
  readsOnly: (op) => op.f === "read",
  stateAfter: (op) => (typeof op.output === "number" ? op.output : undefined),
  pruningHints: {
    isReachable: (state, op) => state <= Number(op.output ?? 0),
    restarts: (op) => changeOf(op) < 0,
    begins: (read) => (op) => op.key === read.key,
  },
  validate: (op) =>
    op.f === "read" && op.outcome === "ok" && typeof (op.output ?? 0) !== "number"
      ? "a counter read must return a number, up to 2^53"
      : op.f !== "read" && op.input !== null && typeof op.input !== "number"
        ? `${op.f} takes a number`
        : null,
};

/** Returns the signed amount that an operation adds to a counter. */
export function changeOf({ f, input }: HistoryOperation): number {
  if (f === "read") return 0;
  return (typeof input === "number" ? input : 1) * (DOWN.includes(f) ? -1 : 1);
}
