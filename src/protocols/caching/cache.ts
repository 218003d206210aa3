/**
 * The cache: fast, small, and all in memory. A copy lives for the time to live (TTL), counted from when its value was asked for.
 *
 * Leases are those of Nishtala 2013, section 3.2.1. A reader that misses gets one, and sets the value with it; a write makes all earlier leases
 * void. While one is out, others who miss are told to wait. (There a key has one lease in ten seconds. Here the next may go out once the
 * value is set, or after a second.)
 */
import {
  listProtocol,
  MILLISECOND,
  ruleOn,
  SECOND,
  numberOf,
  type Micros,
  type NodeId,
  type Received,
  type Settings,
  type StepInput,
} from "#sdk";
import type { logEvents } from "./text.ts";
import {
  LEASE,
  SINGLE_FLIGHT,
  type Copy,
  type Delete,
  type FromCache,
  type Get,
  type Lease,
  type Put,
  type Set,
  type Updated,
} from "./messages.ts";

export interface Cache extends Settings {
  readonly copy: Copy | null;
  /** When the copy's value was asked for. */
  readonly since: Lease;
  readonly started: Micros;
  /** The last lease given. Those from before a crash are smaller than `started`. */
  readonly last: Lease;
  /** The last lease that a write has made void. */
  readonly voided: Lease;
  /** The last web server that was sent to the database, until there is a copy again. */
  readonly loader: { readonly id: NodeId; readonly lease: Lease } | null;
  /** The newest version that was written through. It outlives the copy, because confirmations can overtake each other. */
  readonly newest: number;
}

/** How long the others wait for a web server that loads the value. */
export const LOADING = SECOND;

export const ttlIn = ({ parameters }: Settings): Micros =>
  Math.round(numberOf(parameters["ttl"]) * SECOND);

const isAlive = (cache: Cache, { lease, monotonic }: Received<Set | Updated>): boolean =>
  lease + ttlIn(cache) > monotonic;

const { machine, assign, reply, log, send, restart } = listProtocol<
  Cache,
  typeof logEvents,
  FromCache
>()({
  guards: {
    "somebody loads it": ({ loader, voided, ...cache }, { monotonic }: StepInput) =>
      ruleOn(cache, SINGLE_FLIGHT) &&
      !!loader &&
      loader.lease > Math.max(voided, monotonic - LOADING),
    "lease is void": (cache, { lease }: Set) => ruleOn(cache, LEASE) && lease <= cache.voided,
    "is within the TTL": isAlive,
    "writes back": ({ parameters }) => parameters["policy"] === "write-back",
    "is overtaken": ({ newest }, { version }: Updated) => version < newest,
    // After a crash the cache cannot know whether an earlier write has been overtaken.
    "is recent": (cache, it: Received<Updated>) => it.lease > cache.started && isAlive(cache, it),
    "confirms the copy": ({ since }, { lease }: Updated) => lease === since,
  },
  delays: {
    ttl: (cache, _, { monotonic }) => Math.max(0, cache.since + ttlIn(cache) - monotonic),
    flush: () => 500 * MILLISECOND,
  },
});

const nextLease = assign(({ last }, at: StepInput) => ({ last: Math.max(last + 1, at.monotonic) }));
const voidLeases = assign(({ last }) => ({ voided: last }));
const keep = assign((_, { value, version, lease }: Set | Updated) => ({
  copy: { value, version },
  since: lease,
  loader: null,
}));

const hit = { actions: reply(({ copy }, { op }: Get) => ({ type: "Hit", op, ...copy! })) };
const miss = [
  nextLease,
  assign(({ last }, { from }: Received<Get>) => ({ loader: { id: from, lease: last } })),
  log("missed", ({ loader }) => ({ by: loader!.id })),
  reply(({ last }, { op }: Get) => ({ type: "Miss", op, lease: last })),
];
const refuse = log("refused", (_, { value, from }: Received<Set>) => ({ value, by: from }));
const logDeleted = log("deleted", ({ copy }) => copy);
const deleted = reply((_, { op }: Delete) => ({ type: "Deleted", op }));

/** Write-through: the write is confirmed when the database has it. */
const passOn = send(({ last }, { op, value, from }: Received<Put>) => ({
  to: "db",
  message: { type: "Update", op, value, by: from, lease: last },
}));
const confirm = [
  voidLeases,
  assign(({ newest }, { version }: Updated) => ({ newest: Math.max(newest, version) })),
  send((_, { by, op, version }: Updated) => ({ to: by, message: { type: "Stored", op, version } })),
];

/** Write-back: the write is confirmed at once and flushed later. */
const keepDirty = [
  nextLease,
  voidLeases,
  assign(({ last }, { value }: Put) => ({ copy: { value, version: null }, since: last })),
  log("kept-back", ({ copy }) => copy),
  reply((_, { op }: Put) => ({ type: "Stored", op, version: null })),
];
const flush = send(({ copy, since }) => ({
  to: "db",
  message: { type: "Update", op: since, value: copy!.value, by: "cache", lease: since },
}));

const EMPTY = { copy: null, since: 0, loader: null, newest: 0 };

export const cache = machine({
  id: "cache",
  context({ input: { settings, monotonic } }) {
    return { ...EMPTY, ...settings, started: monotonic, last: monotonic, voided: monotonic };
  },
  initial: "empty",
  on: {
    Set: [
      { guard: "lease is void", actions: refuse },
      { guard: "is within the TTL", target: ".clean", actions: keep },
    ],
    Delete: { target: ".empty", actions: [logDeleted, voidLeases, deleted] },
    Put: [
      { guard: "writes back", target: ".dirty", actions: keepDirty },
      { actions: [nextLease, passOn] },
    ],
    Updated: [
      { guard: "writes back" },
      { guard: "is overtaken", actions: confirm },
      { guard: "is recent", target: ".clean", actions: [keep, ...confirm] },
      { target: ".empty", actions: confirm },
    ],
  },
  states: {
    empty: {
      entry: assign(() => ({ copy: null })),
      on: {
        Get: [
          {
            guard: "somebody loads it",
            actions: reply((_, { op }: Get) => ({ type: "Wait", op })),
          },
          { actions: miss },
        ],
      },
    },
    clean: {
      on: { Get: hit },
      after: { ttl: { target: "empty", actions: log("expired", ({ copy }) => copy) } },
    },
    dirty: {
      on: {
        Get: hit,
        Put: { actions: keepDirty },
        Updated: { guard: "confirms the copy", target: "clean", actions: keep },
      },
      after: { flush: { actions: [flush, restart("flush")] } },
    },
  },
});
