/** Web servers of a school that show what there is for lunch: a database knows it, and a cache answers in its place. */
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
import counterexamples from "./counterexamples.json" with { type: "json" };
import { database } from "../../protocols/caching/database.ts";
import { parameters, rules } from "../../protocols/caching/text.ts";
import { presetTexts } from "./text.ts";
import { lab } from "./lab.ts";
import { KEY } from "../../protocols/caching/messages.ts";
import { herd, hits } from "../../protocols/caching/metrics.ts";
import {
  boundedStaleness,
  durable,
  noStaleReads,
  oneLoad,
} from "../../protocols/caching/invariants.ts";
import { progress } from "../../protocols/caching/progress.ts";
import { legend, renderers } from "../../protocols/caching/view.ts";
import { webServer } from "../../protocols/caching/web-server.ts";

const FIRST = { value: "soup", version: 1 };

/** Web servers under each other, ten at most, and then in further columns. */
function inRows(web: readonly NodeId[]): Record<NodeId, Position> {
  const rows = Math.min(10, web.length);
  const position = (i: number): Position => ({
    x: web.length > rows ? 0.05 + 0.06 * Math.floor(i / rows) : 0.15,
    y: 0.08 + (0.8 * ((i % rows) + 0.5)) / rows,
  });
  return Object.fromEntries(web.map((id, i) => [id, position(i)]));
}

function variantOf({ servers, policy }: Choices) {
  const web = Array.from({ length: numberOf(servers) }, (_, i) => `w${i + 1}`);
  // Three web servers read 9.9 times a second, a hundred 1,000 times.
  const [low, high] = web.length > 3 ? [75, 85] : [183, 383];
  const config = { thinkLow: low * MILLISECOND, thinkHigh: high * MILLISECOND };
  const nodes: NodeSpec[] = [
    ...nodeGroup(web, { kind: "client", behavior: webServer, config }),
    { id: "cache", kind: "cache", behavior: cache },
    { id: "db", kind: "database", behavior: database, disk: { row: FIRST } },
  ];
  const layout = {
    ...inRows(web),
    cache: { x: web.length > 3 ? 0.74 : 0.5, y: 0.18 },
    db: { x: web.length > 3 ? 0.9 : 0.84, y: 0.66 },
  };
  /** Only what is written through the cache goes from there to the database. */
  const areLinked = (a: NodeSpec, b: NodeSpec): boolean =>
    a.kind === "client" ? b.kind !== "client" : b.kind === "client" || policy !== "cache-aside";
  const latency = uniformMs(8, 12);
  const links = (from: NodeSpec, to: NodeSpec) => (areLinked(from, to) ? { latency } : null);
  return { nodes, layout, links };
}

const STAMPEDE = ["set servers 100", "set ttl 1", "set writes 0", "rule single-flight off"];
const RACE = ["at 100ms client w1 read menu", "at 140ms client w2 write menu pizza"];
const WEB_TIMERS = ["thinkTime", "cacheTimeout", "databaseTimeout", "shortWait", "patience"];

export const scenario = lesson({
  id: "caching",
  ...variantOf({ servers: "3", policy: "cache-aside" }),
  variant: variantOf,
  parameters,
  lab,
  rules,
  monitors: [noStaleReads, boundedStaleness, oneLoad, durable, progress],
  metrics: [herd, hits],
  operations: dataOperations,
  keys: [KEY],
  object: { initially: [{ operation: { f: "write", key: KEY, value: FIRST.value } }] },
  timers: [...WEB_TIMERS, "ttl", "flush", "query"],
  presets: definePresets(presetTexts, { stampede: STAMPEDE, race: ["set workload off", ...RACE] }),
  faults: { ...DEFAULT_FAULTS, stall: true },
  renderers,
  legend,
  pace: 0.1,
  counterexamples,
});
