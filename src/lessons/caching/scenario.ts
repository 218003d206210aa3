/** Web servers show a school's lunch menu, which is stored in a database and copied into a cache. */
import {
  dataOperations,
  nodeGroup,
  lesson,
  MILLISECOND,
  definePresets,
  uniformMs,
  DEFAULT_FAULTS,
  numberOf,
  type Choices,
  type NodeId,
  type NodeSpec,
  type Position,
} from "#sdk";
import { cache } from "../../protocols/caching/cache.ts";
import {
  cafeteria,
  crashStrip,
  numbered,
  orders,
  route,
} from "../../protocols/caching/cafeteria.ts";
import { waits } from "../../protocols/caching/close-ups.ts";
import { evictGame, eviction, fullBoard } from "../../protocols/caching/eviction.ts";
import { earlyRefresh, gap } from "../../protocols/caching/gap.ts";
import { deleteFirst, policies, race, twoSetters } from "../../protocols/caching/sketches.ts";
import { story } from "../../protocols/caching/story.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { database } from "../../protocols/caching/database.ts";
import { parameters, rules } from "../../protocols/caching/text.ts";
import { presetTexts } from "./text.ts";
import { lab } from "./lab.ts";
import { KEY } from "../../protocols/caching/messages.ts";
import { lostWrites } from "../../protocols/caching/lost-writes.ts";
import {
  crowd,
  herd,
  hits,
  lifetimes,
  noonRush,
  staleness,
  thousand,
} from "../../protocols/caching/metrics.ts";
import {
  boundedStaleness,
  durable,
  noStaleReads,
  oneLoad,
} from "../../protocols/caching/invariants.ts";
import { progress } from "../../protocols/caching/progress.ts";
import { legend, renderersFor } from "../../protocols/caching/view.ts";
import { webServer } from "../../protocols/caching/web-server.ts";

const INITIAL_ROW = { value: "soup", version: 1 };
const KIDS = ["Lily", "Max", "Zoe"];

/** Places up to three web servers in a column, and more than that in a grid. */
function inRows(web: readonly NodeId[]): Record<NodeId, Position> {
  const rows = web.length > 3 ? Math.ceil(Math.sqrt(web.length)) : web.length;
  const position = (i: number): Position => ({
    x: web.length > rows ? 0.05 + (0.45 / rows) * Math.floor(i / rows) : 0.15,
    y: 0.04 + (0.9 * ((i % rows) + 0.5)) / rows,
  });
  return Object.fromEntries(web.map((id, i) => [id, position(i)]));
}

/** Places the web servers in a row above the other nodes, because a column of pictures is too tall for a phone. */
function inTwoRows(web: readonly NodeId[]): Record<NodeId, Position> {
  const top = web.map((id, i) => [id, { x: (i + 0.5) / web.length, y: 0.08 }] as const);
  return { ...Object.fromEntries(top), cache: { x: 0.2, y: 0.9 }, db: { x: 0.8, y: 0.9 } };
}

function variantOf({ servers, policy }: Choices) {
  const web = Array.from({ length: numberOf(servers) }, (_, i) => `w${i + 1}`);
  // Together, three web servers read 9.9 times per second, and a hundred read 1,000 times.
  const [low, high] = web.length > 3 ? [75, 85] : [183, 383];
  const config = { thinkLow: low * MILLISECOND, thinkHigh: high * MILLISECOND };
  const nodes: NodeSpec[] = [
    ...nodeGroup(web, { kind: "client", behavior: webServer, config }),
    { id: "cache", kind: "cache", behavior: cache },
    { id: "db", kind: "database", behavior: database, disk: { row: INITIAL_ROW } },
  ];
  const layout = {
    ...inRows(web),
    cache: { x: 0.86, y: 0.22 },
    db: { x: 0.86, y: 0.74 },
  };
  /** The cache talks to the database only if writes go through the cache. */
  const areLinked = (a: NodeSpec, b: NodeSpec): boolean =>
    a.kind === "client" ? b.kind !== "client" : b.kind === "client" || policy !== "cache-aside";
  const latency = uniformMs(8, 12);
  const links = (from: NodeSpec, to: NodeSpec) => (areLinked(from, to) ? { latency } : null);
  const named = (nameOf: (i: number) => string) =>
    Object.fromEntries(web.map((id, i) => [id, nameOf(i)]));
  return {
    nodes,
    layout,
    portrait: web.length > 3 ? layout : inTwoRows(web),
    links,
    renderers: renderersFor(web.length > 3),
    names: { ...named((i) => `Web ${i + 1}`), cache: "Cache", db: "Database" },
    childNames: {
      ...named((i) => KIDS[i] ?? `Kid ${i + 1}`),
      cache: "Board",
      db: "Cook",
      menu: "lunch",
      "Write policy": "New lunch",
      "Cache-aside": "Erase",
      "Write-through": "Tell now",
      "Write-back": "Tell later",
      "How long a read takes": "How long the walk takes",
      miss: "kitchen",
      "cache misses": "trips to the kitchen",
      hit: "board",
      ms: "steps",
      Query: "Ask",
      Set: "Chalk",
      sets: "writes",
      deletes: "erases",
      crashes: "falls",
      lease: "ticket",
      revoked: "too old",
      dirty: "secret",
      issued: "given",
      "under 1 s ago": "just now",
      "over 1 s ago": "long ago",
      "Valid leases": "Good tickets",
      "wiped by a crash": "It fell down!",
      "The noon rush": "Lunchtime",
      Write: "Change",
      Delete: "Erase",
      query: "question",
      queries: "questions",
      "told to wait": "waiting by the board",
      refused: "not allowed",
      "Since the copy expired": "Since the chalk faded",
      "web server": "hungry kid",
      "waiting for the database": "running to the kitchen",
      "invalidate after write": "erase the board",
    },
  };
}

const STAMPEDE = ["set servers 100", "set ttl 1", "set writes 0", "rule single-flight off"];
const RACE = ["at 100ms client w1 read menu", "at 140ms client w2 write menu spaghetti"];
const WEB_TIMERS = ["thinkTime", "cacheTimeout", "databaseTimeout", "shortWait", "patience"];

export const scenario = lesson({
  id: "caching",
  emblems: { client: "globe-with-meridians", database: "fork-and-knife-with-plate" },
  version: 2,
  ...variantOf({ servers: "3", policy: "cache-aside" }),
  variant: variantOf,
  parameters,
  childFaces: { girl: ["Lily", "Zoe", "Cook"], boy: ["Max"] },
  lab,
  rules,
  monitors: [noStaleReads, boundedStaleness, oneLoad, durable, progress],
  metrics: [
    herd,
    hits,
    staleness,
    lostWrites,
    waits,
    story,
    race,
    deleteFirst,
    twoSetters,
    policies,
    cafeteria,
    route,
    numbered,
    orders,
    crashStrip,
    crowd,
    noonRush,
    thousand,
    lifetimes,
    fullBoard,
    eviction,
    evictGame,
    gap,
    earlyRefresh,
  ],
  operations: dataOperations,
  keys: [KEY],
  object: { initially: [{ operation: { f: "write", key: KEY, value: INITIAL_ROW.value } }] },
  timers: [...WEB_TIMERS, "ttl", "flush", "query"],
  presets: definePresets(presetTexts, { stampede: STAMPEDE, race: ["set workload off", ...RACE] }),
  faults: { ...DEFAULT_FAULTS, stall: true },
  legend,
  pace: 0.1,
  violations: {
    "no-stale-reads": ["A read was stale", "Someone heard the old lunch!"],
    "bounded-staleness": ["A read was stale by more than the TTL", "Old news stayed up too long!"],
    "one-load": ["Extra readers were sent to the database", "Too many kids asked the cook!"],
    durable: ["An acknowledged write wasn’t on disk", "The cook didn’t have the new lunch!"],
  },
  counterexamples,
});
