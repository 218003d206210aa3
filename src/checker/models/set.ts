import { canonicalString } from "../value.ts";
import type { Model } from "./model.ts";

/** The set's elements as sorted canonical strings. */
type Elements = readonly string[];

/** Models a set that starts empty. */
export const set: Model<Elements> = {
  id: "set",
  title: "Set",
  help: "One set per key: add, remove, contains, and read (all elements); initially empty.",
  functions: ["add", "remove", "contains", "read"],
  initial: [],
  partition: "by key",
  step(state, op) {
    if (op.f === "read") {
      if (op.outcome === "unknown") return [state];
      return canonicalString(elementsOf(op.output)) === canonicalString(state) ? [state] : [];
    }
    const element = canonicalString(op.input);
    const present = state.includes(element);
    if (op.f === "contains")
      return op.outcome === "unknown" || op.output === present ? [state] : [];
    // Some sets return whether the operation changed anything.
    const changes = op.f === "add" ? !present : present;
    if (op.outcome === "ok" && typeof op.output === "boolean" && op.output !== changes) return [];
    if (!changes) return [state];
    return [op.f === "add" ? [...state, element].sort() : state.filter((item) => item !== element)];
  },
  fingerprint: (state) => state.join(),
  stateAfter: (op) => (op.f === "read" ? elementsOf(op.output) : undefined),
  pruningHints: {
    mayMatter(certain) {
      const named = new Set(certain.map((op) => canonicalString(op.input)));
      const listed = new Set(
        certain.flatMap((op) => (op.f === "read" ? elementsOf(op.output) : [])),
      );
      const reads = certain.some((op) => op.f === "read");
      return (op) => {
        const element = canonicalString(op.input);
        return named.has(element) || (op.f === "add" ? listed.has(element) : reads);
      };
    },
  },
  readsOnly: (op) => op.f === "read" || op.f === "contains",
  validate: (op) =>
    op.f === "read" && op.outcome === "ok" && op.output !== null && !Array.isArray(op.output)
      ? "a set read must return a list of elements"
      : null,
};

/** Returns the elements in a read's result as sorted canonical strings. */
export function elementsOf(answer: unknown): Elements {
  return Array.isArray(answer) ? answer.map(canonicalString).sort() : [];
}
