/** How many reads reach the database, beside what the formulas say. */
import {
  scaleByWorkload,
  axis,
  defineChecks,
  measuredSeries,
  metricValue,
  MILLISECOND,
  nodeSelectors,
  numeral,
  SECOND,
  type TableRow,
  type ThinkTime,
  type World,
} from "#sdk";
import { ttlIn } from "./cache.ts";
import { QUERY } from "./database.ts";
import type { logEvents } from "./text.ts";
import { SINGLE_FLIGHT, type CachingMessage } from "./messages.ts";

const { defineMetric } = defineChecks<typeof logEvents, CachingMessage>();

/** One message's time on average. */
const HOP = 10 * MILLISECOND;
/** From a miss in the cache until the new copy is there: two messages, the query, two messages. */
export const REFILL = 4 * HOP + QUERY;

/** How many queries one run-out costs without single flight: all that come until the new copy is there. */
export const stampede = (readsPerSecond: number, seconds: number): number =>
  1 + readsPerSecond * seconds;
/** Hits of a key that is read so often in the life of one copy: all but the first. */
export const hitShare = (readsInOneLife: number): number => readsInOneLife / (1 + readsInOneLife);

/** Reads a second by all web servers while they work by themselves and find a copy. */
export function readsPerSecond(world: World): number {
  const servers = nodeSelectors("client").all(world);
  const { thinkLow, thinkHigh } = servers[0]!.spec.config as ThinkTime;
  const pause = scaleByWorkload((thinkLow + thinkHigh) / 2, world.settings.parameters["workload"]);
  return (servers.length * SECOND) / (pause + 2 * HOP);
}

// ── One key runs out ──────────────────────────────────────────────────────────────────────────────────────────

interface Herd {
  /** Queries since the copy last went. */
  readonly queries: number;
  /** Under way at the database, now and before: seconds and number. */
  readonly running: number;
  readonly past: readonly (readonly [seconds: number, running: number])[];
}

const SHOWN = 400;
const run = (herd: Herd, running: number, time: number): Herd => ({
  ...herd,
  running,
  past: [...herd.past, [time / SECOND, running] as const].slice(-SHOWN),
});
const resetQueries = (herd: Herd): Herd => ({ ...herd, queries: 0 });

export const herd = defineMetric<Herd>({
  id: "herd",
  start: () => ({ queries: 0, running: 0, past: [[0, 0]] }),
  on: {
    log: { expired: resetQueries, deleted: resetQueries },
    crash: (state, { node, time }) =>
      node === "db" ? run(state, 0, time) : node === "cache" ? resetQueries(state) : state,
    deliver: {
      Query: (state, _, { time }) =>
        run({ ...state, queries: state.queries + 1 }, state.running + 1, time),
    },
    send: { Row: (state, _, { time }) => run(state, state.running - 1, time) },
  },
  read: ({ queries }) => [metricValue("queries", "queries since the copy expired", queries)],
  plots: ({ past, running }, { time, nodes }) => [
    {
      id: "queries",
      title: "Queries at the database",
      x: axis("time", { unit: "s" }),
      // A web server has one at a time; the others are cache and database.
      y: axis("queries at once", { from: 0, to: nodes.length - 2 }),
      series: [measuredSeries("now", "this run", "steps", [...past, [time / SECOND, running]])],
    },
  ],
  figure({ queries }, world) {
    const single = world.settings.rules[SINGLE_FLIGHT] !== false;
    const computed = single ? 1 : Math.round(stampede(readsPerSecond(world), REFILL / SECOND));
    const rows: TableRow[] = [
      { label: "this run", cells: [{ text: numeral(queries), tone: "candidate" }] },
      { label: "computed", cells: [{ text: numeral(computed) }] },
    ];
    return { type: "table", title: "Queries since the copy expired", rows };
  },
});

// ── All that is read ──────────────────────────────────────────────────────────────────────────────────────────

interface Reads {
  readonly hits: number;
  readonly misses: number;
}

export const hits = defineMetric<Reads>({
  id: "hits",
  start: () => ({ hits: 0, misses: 0 }),
  on: {
    send: {
      Hit: (reads) => ({ ...reads, hits: reads.hits + 1 }),
      Miss: (reads) => ({ ...reads, misses: reads.misses + 1 }),
    },
  },
  read: (reads) => {
    const all = reads.hits + reads.misses;
    const share = all === 0 ? null : Math.round((1_000 * reads.hits) / all) / 10;
    return [metricValue("hits", "hits", share, { unit: "%" })];
  },
  figure(reads, world) {
    const all = reads.hits + reads.misses;
    if (all === 0) return null;
    const computed = hitShare((readsPerSecond(world) * ttlIn(world.settings)) / SECOND);
    const row = (label: string, share: number, tone?: "candidate") => ({
      label,
      cells: [
        { text: `${(100 * share).toFixed(1)} %` },
        { text: (1_000 * (1 - share)).toFixed(1), ...(tone && { tone }) },
      ],
    });
    return {
      type: "table",
      title: `TTL ${world.settings.parameters["ttl"]} s, ${numeral(all)} reads`,
      columns: ["hits", "queries per 1,000 reads"],
      rows: [row("this run", reads.hits / all, "candidate"), row("computed", computed)],
    };
  },
});
