/** Measures repair traffic and compares it with the formula, and draws the Merkle trees of n1 and n2. */
import {
  axis,
  currentMetric,
  SECOND,
  defineChecks,
  measuredSeries,
  metricValue,
  publishedSeries,
  formulaNote,
  numeral,
  plural,
  type Card,
  type EventId,
  type World,
  type NodeId,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { hashAt, shortHash } from "./merkle.ts";
import { replicas, rowsAt } from "./invariants.ts";
import type { ReplicaMessage } from "./machine.ts";
import { shops } from "./shop.ts";
import { trees } from "./trees.ts";
import { wrongReads } from "./wrong-reads.ts";
import { LARGE, LETTERS, MISSED, shapeOf } from "./table.ts";

const { defineMetric } = defineChecks<typeof logEvents, ReplicaMessage>();

/** How many leaves the close-up draws. */
const SAMPLE = 40;

export interface Traffic {
  readonly hashes: number;
  readonly rows: number;
  /** The number of rows in the largest transfer. */
  readonly most: number;
  /** The last replica whose disk was wiped, or null. */
  readonly wiped: NodeId | null;
  /** Which of the first `SAMPLE` leaves were in the largest transfer. */
  readonly sample: readonly number[];
}

/** Returns 1 − (1 − p)^r in percent. It uses repeated squaring, so that every JavaScript engine gets the same result. */
function computed(perLeaf: number): number {
  let equal = 1;
  for (let factor = 1 - MISSED, left = perLeaf; left > 0; factor *= factor, left >>= 1)
    if (left & 1) equal *= factor;
  return 100 * (1 - equal);
}

/** Returns the formula's curve, wide enough to include leaves of this size. */
function curveUpTo(perLeaf: number) {
  const step = Math.max(50, Math.ceil(perLeaf / 60));
  return Array.from({ length: 61 }, (_, i) => [step * i, computed(step * i)] as const);
}

/** The formula assumes that one row in 1,000 differs, at random. */
function formulaFault({ wiped }: Traffic, { settings }: World): string | null {
  if (wiped !== null) return `${wiped}’s disk was wiped, so every row differed`;
  return settings.parameters["missed"] === "scattered" ? null : "the missed rows are contiguous";
}

function withShipment(sent: Traffic, count: number): Traffic {
  return { ...sent, rows: sent.rows + count, most: Math.max(sent.most, count) };
}

export const traffic = defineMetric<Traffic>({
  id: "traffic",
  start: () => ({ hashes: 0, rows: 0, most: 0, wiped: null, sample: [] }),
  on: {
    restart: (sent, { node, data }, world) =>
      data.wiped && replicas.is(world.node(node)) ? { ...sent, wiped: node } : sent,
    send: {
      Hashes: (sent, { hashes }) => ({ ...sent, hashes: sent.hashes + hashes.length }),
      Leaves: (sent, { count, leaves }) => ({
        ...withShipment(sent, count),
        ...(count >= sent.most && { sample: leaves.filter((leaf) => leaf < SAMPLE) }),
      }),
    },
  },
  // A Write belongs to a repair if it answers Leaves.
  step(sent, { events }) {
    const messageOf = (type: "send" | "deliver") =>
      events.flatMap((event) =>
        event.type === type ? [event.data.message as ReplicaMessage] : [],
      )[0];
    if (messageOf("deliver")?.type !== "Leaves") return sent;
    const reply = messageOf("send");
    if (reply?.type !== "Write") return sent;
    return withShipment(sent, reply.wholeTable ? LARGE : Object.keys(reply.rows).length);
  },
  read: ({ hashes, rows }) => [
    metricValue("hashes", "hashes sent", hashes),
    metricValue("rows", "rows sent", rows),
  ],
  figure(sent, world) {
    const { hashes, most, sample } = sent;
    const fault = formulaFault(sent, world);
    const { large, perLeaf } = shapeOf(world.settings);
    if (!large) return null;
    const cost = most > 0 ? `The whole search took ${numeral(hashes)} hashes.` : null;
    const below = fault === null ? cost : formulaNote(fault);
    const percent = (100 * most) / LARGE;
    const leaves: Card = {
      title: `The first ${SAMPLE} leaves`,
      tone: "candidate",
      tokens: Array.from({ length: SAMPLE }, (_, i) =>
        most === 0 ? { state: "open" } : { severity: sample.includes(i) ? "bad" : "good" },
      ),
      tokensPerLine: 10,
      stamp: most === 0 ? "?" : `${sample.length} differ`,
    };
    const total: Card = {
      title: "Rows sent",
      emblem: "package",
      value: most === 0 ? "?" : `${percent.toFixed(1)}%`,
      meter: { value: percent, max: 100 },
      link: { sign: "to" },
      ...(most === 0 ? { state: "open" } : { severity: "warning" }),
    };
    return {
      type: "cards",
      title: `Each leaf has ${numeral(perLeaf)} rows`,
      rows: [{ cards: [leaves, total] }],
      ...(below !== null && { below }),
    };
  },
  plots(sent, world) {
    const { most } = sent;
    const fault = formulaFault(sent, world);
    const { large, perLeaf } = shapeOf(world.settings);
    if (!large) return [];
    const point = most === 0 ? [] : [[perLeaf, (100 * most) / LARGE] as const];
    const series = [
      ...(fault === null
        ? [publishedSeries("formula", "computed", "line", curveUpTo(perLeaf))]
        : []),
      measuredSeries("shipped", "measured", "points", point),
    ];
    const [x, y] = [axis("rows per leaf"), axis("table sent", { unit: "%", from: 0, to: 100 })];
    const note = fault === null ? {} : { note: formulaNote(fault) };
    return [
      { id: "shipped", title: "If one row in 1,000 differs, at random", x, y, series, ...note },
    ];
  },
});

const PAIR = ["n1", "n2"] as const;
const inPair = (id: string) => PAIR.some((member) => member === id);

/**
 * The tree nodes that the pair's last repair compared, as `level index`. `event` changes at every step, so that the
 * figure is redrawn.
 */
interface Walk {
  readonly compared: readonly string[];
  /** The rows that the pair has sent since the last change to the table. */
  readonly shipped: number;
  readonly event: EventId;
}

const forget = (walk: Walk): Walk => ({ ...walk, compared: [], shipped: 0 });

const TITLE = "Merkle trees of n1 and n2";

/** Draws both trees in the lab, and marks the hashes that the last repair compared. */
const tree = defineMetric<Walk>({
  id: "tree",
  current: true,
  start: () => ({ compared: [], shipped: 0, event: 0 }),
  on: {
    log: {
      written: forget,
      rotted: forget,
      purged: forget,
      shipped: (walk, { to, rows }, { node }) =>
        inPair(node) && inPair(to) ? { ...walk, shipped: walk.shipped + rows } : walk,
    },
    deliver: {
      Hashes(walk, { level, hashes }, { node, peer }, { settings }) {
        if (!inPair(node) || !inPair(peer) || shapeOf(settings).large) return walk;
        const before = level === 0 ? [] : walk.compared;
        return { ...walk, compared: [...before, ...hashes.map(([at]) => `${level} ${at}`)] };
      },
    },
  },
  step: (walk, _, { lastEvent }) => ({ ...walk, event: lastEvent }),
  read: () => [],
  figure({ compared, shipped }, world) {
    const shape = shapeOf(world.settings);
    if (shape.large) return null;
    const levels = [0, 1, 2, 3].map((level) =>
      Array.from({ length: 1 << level }, (_, index) => {
        const isCompared = compared.includes(`${level} ${index}`);
        const hashes = PAIR.map((owner) => hashAt(rowsAt(world, owner), shape, level, index));
        return {
          hashes: hashes.map(shortHash),
          differs: new Set(hashes).size > 1,
          compared: isCompared,
        };
      }),
    );
    // A leaf is labeled like a tab in an address book, because there is no room for every name.
    const leaves = levels[3]!.map((_, i) =>
      LETTERS.slice(2 * i, 2 * i + 2)
        .join("–")
        .toUpperCase(),
    );
    return {
      type: "hashes",
      title: shipped > 0 ? `${TITLE} · ${plural(shipped, "{n} row", "{n} rows")} sent` : TITLE,
      owners: PAIR,
      levels,
      leaves,
    };
  },
});

/** Counts the named rows on which the running replicas disagree. A new write gets a moment to be forwarded first. */
const differing = currentMetric("differing", (world) => {
  const tables = replicas
    .all(world)
    .flatMap(({ spec, status }) => (status === "up" ? [rowsAt(world, spec.id)] : []));
  const differs = (key: string): boolean =>
    tables.some((rows) => (rows[key]?.value ?? null) !== (tables[0]![key]?.value ?? null)) &&
    tables.every((rows) => world.time - (rows[key]?.at ?? 0) > SECOND / 4);
  return [metricValue("differing", "named rows that differ", LETTERS.filter(differs).length)];
});

export const metrics = [traffic, differing, tree, wrongReads, ...shops, ...trees];
