import { equal } from "../value.ts";
import type { Model } from "./model.ts";

export type EtcdStep =
  /** One key where `end` is empty; all of them where `limit` is 0. */
  | { readonly type: "range"; readonly key: string; readonly end: string; readonly limit: number }
  | { readonly type: "put"; readonly key: string; readonly value: string; readonly lease: string }
  | { readonly type: "delete"; readonly key: string }
  | { readonly type: "grant" | "revoke"; readonly lease: string };

/** Every request as a transaction: `success` runs if all conditions hold, else `failure`. */
export interface EtcdRequest {
  readonly conditions: readonly {
    readonly key: string;
    readonly field: "revision" | "version";
    readonly is: number;
  }[];
  readonly success: readonly EtcdStep[];
  readonly failure: readonly EtcdStep[];
}

export interface EtcdAnswer {
  /** The store's revision afterwards; 0 or less where the report does not tell it. */
  readonly revision: number;
  readonly succeeded: boolean;
  /** For each step: an {@link EtcdRange}, how many keys a delete removed, else null. */
  readonly results: readonly unknown[];
}

export interface EtcdRange {
  /** How many keys the range has, beyond its limit too. */
  readonly count: number;
  readonly found: readonly (readonly [key: string, value: string, revision: number])[];
}

interface Entry {
  readonly key: string;
  readonly value: string;
  readonly lease: string;
  /** The revision of its last change, and how often it was put since it was created. */
  readonly revision: number;
  readonly version: number;
}

interface Store {
  readonly revision: number;
  /** Both sorted. */
  readonly entries: readonly Entry[];
  readonly leases: readonly string[];
}

export const NO_LEASE = "0";

/** etcd's keys: one revision counts the requests that changed any. As in etcd's own tests, leases do not expire. */
export const etcd: Model<Store> = {
  id: "etcd",
  title: "etcd",
  help: "Keys with revisions, as in the reports of etcd's robustness tests: ranges, transactions and leases.",
  functions: ["range", "etcd-txn"],
  initial: { revision: 1, entries: [], leases: [] },
  partition: "whole",
  step(store, op) {
    const [next, answer] = execute(store, op.input as EtcdRequest);
    if (op.outcome === "unknown") return [next];
    const { revision, succeeded, results } = op.output as EtcdAnswer;
    const fits =
      (revision <= 0 || revision === answer.revision) &&
      succeeded === answer.succeeded &&
      equal(results, answer.results);
    return fits ? [next] : [];
  },
  fingerprint: ({ revision, entries, leases }) =>
    JSON.stringify([revision, entries.map(Object.values), leases]),
  readsOnly: (op) => op.f === "range",
  pruningHints: {
    mayYet(store, op) {
      const { revision } = op.output as EtcdAnswer;
      return revision <= 0 || store.revision <= revision;
    },
  },
  validate: (op) =>
    op.label === undefined
      ? `“${op.f}” is understood only in the reports of etcd's robustness tests`
      : null,
};

function execute(store: Store, { conditions, success, failure }: EtcdRequest): [Store, EtcdAnswer] {
  let { revision, entries, leases } = store;
  const entryOf = (key: string) => entries.find((entry) => entry.key === key);
  const remove = (goes: (entry: Entry) => boolean): number => {
    const before = entries.length;
    entries = entries.filter((entry) => !goes(entry));
    if (entries.length < before) revision = store.revision + 1;
    return before - entries.length;
  };
  const succeeded = conditions.every(({ key, field, is }) => (entryOf(key)?.[field] ?? 0) === is);
  const results = (succeeded ? success : failure).map((step) => {
    if (step.type === "range") {
      const all = entries.filter(({ key }) =>
        step.end === "" ? key === step.key : key >= step.key && key < step.end,
      );
      const found = step.limit > 0 ? all.slice(0, step.limit) : all;
      return {
        count: all.length,
        found: found.map((entry) => [entry.key, entry.value, entry.revision]),
      };
    }
    if (step.type === "delete") return remove(({ key }) => key === step.key);
    const { lease } = step;
    if (step.type !== "put") {
      leases = leases.filter((candidate) => candidate !== lease);
      if (step.type === "grant") leases = [...leases, lease].sort();
      else if (lease !== NO_LEASE) remove((entry) => entry.lease === lease);
    } else if (lease === NO_LEASE || leases.includes(lease)) {
      const { key, value } = step;
      revision = store.revision + 1;
      const entry = { key, value, lease, revision, version: (entryOf(key)?.version ?? 0) + 1 };
      entries = [
        ...entries.filter((candidate) => candidate.key < key),
        entry,
        ...entries.filter((candidate) => candidate.key > key),
      ];
    }
    return null;
  });
  return [
    { revision, entries, leases },
    { revision, succeeded, results },
  ];
}
