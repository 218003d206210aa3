/** What repairs send, beside the formula; and the trees of n1 and n2 as a figure. */
import {
  axis,
  defineChecks,
  measuredSeries,
  metricValue,
  publishedSeries,
  type EventId,
  type World,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { hashAt } from "./merkle.ts";
import { rowsAt } from "./invariants.ts";
import type { ReplicaMessage } from "./replica.ts";
import { LARGE, LETTERS, MISSED, shapeOf } from "./table.ts";

const { defineMetric } = defineChecks<typeof logEvents, ReplicaMessage>();

export interface Traffic {
  readonly hashes: number;
  readonly rows: number;
  /** The rows of the largest single shipment. */
  readonly most: number;
}

/** 1 − (1 − p)^r in per cent, by multiplying, so that every engine agrees. */
function computed(perLeaf: number): number {
  let equal = 1;
  for (let row = 0; row < perLeaf; row++) equal *= 1 - MISSED;
  return 100 * (1 - equal);
}
const CURVE = Array.from({ length: 61 }, (_, i) => [50 * i, computed(50 * i)] as const);

const scattered = ({ settings }: World) => settings.parameters["missed"] === "scattered";

export const traffic = defineMetric<Traffic>({
  id: "traffic",
  start: () => ({ hashes: 0, rows: 0, most: 0 }),
  on: {
    send: {
      Hashes: (sent, { hashes }) => ({ ...sent, hashes: sent.hashes + hashes.length }),
      Leaves: ({ hashes, rows, most }, { count }) => ({
        hashes,
        rows: rows + count,
        most: Math.max(most, count),
      }),
    },
  },
  read: ({ hashes, rows }) => [
    metricValue("hashes", "hashes sent", hashes),
    metricValue("rows", "rows shipped", rows),
  ],
  figure({ hashes, most }, world) {
    const { large, perLeaf } = shapeOf(world.settings);
    if (!large || most === 0) return null;
    const shares = [(100 * most) / LARGE, ...(scattered(world) ? [computed(perLeaf)] : [])];
    return {
      type: "table",
      title: `${perLeaf} rows a leaf`,
      columns: ["measured", "computed"].slice(0, shares.length),
      rows: [
        {
          label: "table shipped",
          cells: shares.map((share) => ({ text: `${share.toFixed(1)} %` })),
        },
        { label: "hashes sent", cells: [{ text: String(hashes) }] },
      ],
    };
  },
  plots({ most }, { settings }) {
    const { large, perLeaf } = shapeOf(settings);
    if (!large) return [];
    const point = most === 0 ? [] : [[perLeaf, (100 * most) / LARGE] as const];
    const series = [
      publishedSeries("formula", "computed", "line", CURVE),
      measuredSeries("shipped", "measured", "points", point),
    ];
    const [x, y] = [axis("rows a leaf"), axis("table shipped", { unit: "%", from: 0, to: 100 })];
    return [{ id: "shipped", title: "If one row in 1,000 differs, at random", x, y, series }];
  },
});

const PAIR = ["n1", "n2"] as const;
const inPair = (id: string) => PAIR.some((member) => member === id);

/** What the pair's last repair has compared, as `level place`. `event` changes with every step, since the trees may. */
interface Walk {
  readonly compared: readonly string[];
  readonly event: EventId;
}

const forget = (walk: Walk): Walk => ({ ...walk, compared: [] });

const tree = defineMetric<Walk>({
  id: "tree",
  start: () => ({ compared: [], event: 0 }),
  on: {
    log: { written: forget, rotted: forget, purged: forget },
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
  figure({ compared }, world) {
    const shape = shapeOf(world.settings);
    if (shape.large) return null;
    const levels = [0, 1, 2, 3].map((level) =>
      Array.from({ length: 1 << level }, (_, index) => {
        const both = PAIR.map((id) => hashAt(rowsAt(world, id), shape, level, index));
        return {
          hashes: both.map((hash) => hash.toString(16).padStart(3, "0").slice(-3)),
          differs: both[0] !== both[1],
          compared: compared.includes(`${level} ${index}`),
        };
      }),
    );
    const leaves = levels[3]!.map((_, i) => LETTERS.slice(2 * i, 2 * i + 2).join(" "));
    return { type: "hashes", title: "The Merkle trees of n1 and n2", owners: PAIR, levels, leaves };
  },
});

export const metrics = [traffic, tree];
