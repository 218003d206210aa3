import { canonicalString } from "../value.ts";
import type { Model } from "./model.ts";
import { queue, takenBy } from "./queue.ts";

/**
 * Models a queue that returns each element once, in any order. The state is the sorted list of queued elements, as
 * canonical strings.
 */
export const unorderedQueue: Model<readonly string[]> = {
  ...queue,
  id: "unordered-queue",
  title: "Unordered queue",
  help: "Each element comes out once, in any order: enqueue, dequeue (nil when empty), and drain (all elements).",
  step(state, op) {
    if (op.f === "enqueue") return [[...state, canonicalString(op.input)].sort()];
    if (op.outcome === "unknown")
      return op.f === "drain" ? [[]] : state.map((_, i) => state.toSpliced(i, 1));
    const taken = takenBy(op);
    if (op.f === "drain" || taken.length === 0)
      return canonicalString(taken.toSorted()) === canonicalString(state) ? [[]] : [];
    const at = state.indexOf(taken[0]!);
    return at < 0 ? [] : [state.toSpliced(at, 1)];
  },
  pruningHints: {
    mayMatter(certain) {
      const taken = new Set(certain.flatMap(takenBy));
      return (op) => op.f !== "enqueue" || taken.has(canonicalString(op.input));
    },
  },
};
