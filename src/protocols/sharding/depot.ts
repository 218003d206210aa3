/** Collects the facts for the pictures of the depot's counters: what each shard holds, and where the panda is. */
import {
  contextOf,
  defineChecks,
  figureMetric,
  formatValue,
  ruleOn,
  type Illustration,
  type NodeId,
  type World,
} from "#sdk";
import type { Cache } from "./client.ts";
import { FENCE, type Rows } from "./messages.ts";
import { formatRange, rangeAt, slotOf } from "./ranges.ts";
import { mapIn, shards } from "./selectors.ts";
import { EMPTY } from "./shard.ts";
import type { logEvents } from "./text.ts";
import { HOT_KEY } from "./web.ts";

/** The most counters that a picture has room for. */
export const MAX_COUNTERS = 4;
const MAX_LISTED = 5;

/** A fenced item is stored but no longer served, and a copy isn't served yet. */
type Standing = "served" | "fenced" | "copy";

export interface Counter {
  readonly id: NodeId;
  /** How many keys, or hashes, the shard serves. */
  readonly size: number;
  readonly ranges: readonly { readonly text: string; readonly standing: Standing }[];
  readonly rows: readonly {
    readonly key: string;
    readonly city: string;
    readonly standing: Standing;
  }[];
}

/** One line of the directory's map or of a client's cache. */
interface Route {
  readonly range: string;
  readonly owner: NodeId;
}

export interface Panda {
  /** Where the panda really is, according to the latest write. */
  readonly city: string | null;
  readonly isSaved: boolean;
  /** The city in the row that is being served, if a shard serves one. */
  readonly dinner: string | null;
}

export interface Depot {
  readonly counters: readonly Counter[];
  readonly map: readonly Route[];
  readonly cache: readonly Route[];
  readonly panda: Panda;
  /** The shard that acknowledged the panda's latest write and then deleted the only copy, if any. */
  readonly discardedBy: NodeId | null;
}

/** Returns what the first few shards store. */
export function countersIn(world: World): Counter[] {
  return shards
    .all(world)
    .slice(0, MAX_COUNTERS)
    .map(({ spec, disk }) => {
      const { ranges, rows, incoming, outgoing } = { ...EMPTY, ...disk };
      const list = (stored: Rows, standingOf: (slot: number) => Standing) =>
        Object.entries(stored)
          .slice(0, MAX_LISTED)
          .map(([key, { value }]) => ({
            key,
            city: formatValue(value),
            standing: standingOf(slotOf(key, world.settings)),
          }));
      const isFenced = outgoing && !rangeAt(ranges, outgoing.range.low);
      return {
        id: spec.id,
        size: ranges.reduce((total, { low, high }) => total + high + 1 - low, 0),
        ranges: [
          ...ranges.map((range) => ({ text: formatRange(range), standing: "served" as const })),
          ...(isFenced ? [{ text: formatRange(outgoing.range), standing: "fenced" as const }] : []),
          ...(incoming
            ? [{ text: formatRange(incoming.move.range), standing: "copy" as const }]
            : []),
        ],
        rows: [
          ...list(rows, (slot) => (rangeAt(ranges, slot) ? "served" : "fenced")),
          ...list(incoming?.rows ?? {}, () => "copy"),
        ],
      };
    });
}

const routesOf = (map: Cache["cache"]): Route[] =>
  map.slice(0, MAX_LISTED).map((range) => ({ range: formatRange(range), owner: range.owner }));

const UNSPLIT = "One table of packages, on one machine for now";

/** Defines a picture of the counters with these IDs. `unfenced` is its title when the fence is off. */
const depotOf = (id: string, title: string, shown: readonly NodeId[], unfenced = title) =>
  defineChecks<typeof logEvents>().defineMetric<
    Omit<Panda, "dinner"> & { readonly storedBy: NodeId | null }
  >({
    id,
    current: true,
    start: () => ({ city: null, isSaved: false, storedBy: null }),
    on: {
      log: {
        stored: (state, { key }, { node }) =>
          key === String(HOT_KEY) ? { ...state, storedBy: node } : state,
      },
      call: (state, { data: { operation } }) =>
        operation.f === "write" && operation.key === String(HOT_KEY)
          ? { city: formatValue(operation.value), isSaved: false, storedBy: null }
          : state,
      return: (state, { data: { operation, outcome } }) =>
        outcome === "ok" &&
        operation.key === String(HOT_KEY) &&
        formatValue(operation.value) === state.city
          ? { ...state, isSaved: true }
          : state,
    },
    read: () => [],
    figure({ storedBy, ...state }, world): Illustration<Depot> {
      const counters = countersIn(world);
      const served = counters
        .flatMap(({ rows }) => rows)
        .findLast(({ key, standing }) => key === String(HOT_KEY) && standing === "served");
      const isKept = counters.some(({ rows }) =>
        rows.some(({ key, city }) => key === String(HOT_KEY) && city === state.city),
      );
      return {
        type: "illustration",
        name: "sharding/depot",
        title: counters.length === 1 ? UNSPLIT : ruleOn(world.settings, FENCE) ? title : unfenced,
        facts: {
          counters: counters.filter((counter) => shown.includes(counter.id)),
          map: routesOf(mapIn(world)),
          cache: routesOf(contextOf<Cache>(world.node("c1"))?.cache ?? []),
          panda: { ...state, dinner: served?.city ?? null },
          discardedBy: state.isSaved && served && !isKept ? storedBy : null,
        },
      };
    },
  });

export const depot = depotOf("depot", "One table of packages, split across four shards", [
  "s1",
  "s2",
  "s3",
  "s4",
]);
export const handover = depotOf(
  "handover",
  "Who is in charge of package 420, the panda?",
  ["s2", "s3"],
  "Bug: no fence, so the old owner accepts the write",
);

export interface Indexes {
  /** The city to which the panda moves, if the picture shows that write instead of a search. */
  readonly destination: string | null;
  readonly city: string;
  readonly counters: readonly (Counter & {
    /** The one city that this shard's part of the index is shown for, with its keys. */
    readonly list: { readonly city: string; readonly keys: readonly string[] } | null;
  })[];
}

const CITY = "Rome";

/** Defines a picture of what a secondary index would list. The protocol keeps no index. */
const indexOf = (id: string, title: string, isGlobal: boolean, destination: string | null = null) =>
  figureMetric(id, (world): Illustration<Indexes> => {
    const stored = countersIn(world);
    const all = stored.flatMap(({ rows }) => rows);
    const cities = [...new Set(all.map(({ city }) => city))].toSorted();
    const counters = stored.map((counter, i) => {
      const city = isGlobal ? cities[i] : CITY;
      const keys = (isGlobal ? all : counter.rows)
        .filter((row) => row.city === city)
        .map(({ key }) => key);
      return { ...counter, list: city === undefined ? null : { city, keys } };
    });
    return {
      type: "illustration",
      name: "sharding/indexes",
      title,
      facts: { city: CITY, counters, destination },
    };
  });

export const localIndexes = indexOf("local-indexes", "If each shard indexes its own rows", false);
export const globalIndex = indexOf("global-index", "If each city has one list, on one shard", true);
export const indexWrite = indexOf(
  "index-write",
  "The panda is in Lima. Who needs to know?",
  true,
  "Lima",
);
