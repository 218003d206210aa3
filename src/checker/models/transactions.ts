import { actionsOf } from "../operation.ts";
import { equal, canonicalString } from "../value.ts";
import type { Model } from "./model.ts";

/** Maps each key to its value, which is a list if the key is appended to. */
type Store = Readonly<Record<string, unknown>>;

/**
 * Models registers and lists that transactions read and update atomically. Linearizability in this model is strict
 * serializability (Herlihy & Wing 1990, §3.2). Knossos calls it a multi-register.
 */
export const transactions: Model<Store> = {
  id: "transactions",
  title: "Transactions over registers and lists",
  help: 'One function, txn: a list of ["r", key, value], ["w", key, value], and ["append", key, value], run atomically.',
  functions: ["txn"],
  initial: {},
  partition: "whole",
  step(state, op) {
    let store = state;
    const known = op.outcome === "ok";
    for (const [f, key, value] of actionsOf(op)) {
      const held = Object.hasOwn(store, key) ? store[key] : null;
      if (f === "r") {
        if (known && !equal(emptyIsNil(value), emptyIsNil(held))) return [];
      } else {
        store = { ...store, [key]: f === "w" ? value : [...listOf(held), value] };
      }
    }
    return [store];
  },
  fingerprint: canonicalString,
  pruningHints: {
    mayMatter(certain) {
      const seen = new Set(
        certain.flatMap((op) =>
          actionsOf(op).flatMap(([f, key, value]) =>
            f === "r"
              ? [emptyIsNil(value), ...itemsOf(value)].map((item) => canonicalString([key, item]))
              : [],
          ),
        ),
      );
      return (op) =>
        actionsOf(op).some(
          ([f, key, value]) => f !== "r" && seen.has(canonicalString([key, emptyIsNil(value)])),
        );
    },
  },
  readsOnly: (op) => actionsOf(op).every(([f]) => f === "r"),
};

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : value === null ? [] : [value];
}

function itemsOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/** Normalizes an empty list to nil, because a read can't distinguish the two. */
function emptyIsNil(value: unknown): unknown {
  return Array.isArray(value) && value.length === 0 ? null : (value ?? null);
}
