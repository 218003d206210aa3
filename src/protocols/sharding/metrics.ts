/** How the reads spread over the shards, and the map as a figure. */
import {
  axis,
  defineChecks,
  measuredSeries,
  nodeSelectors,
  figureMetric,
  publishedSeries,
  percentValue,
  type NodeId,
  type Table,
  type World,
} from "#sdk";
import { sum } from "./balancer.ts";
import type { Directory } from "./directory.ts";
import type { logEvents } from "./text.ts";
import { SHARD, type ShardingMessage } from "./messages.ts";
import { evenMap, formatRange, rangeAt, slotOf } from "./ranges.ts";
import { colorOf } from "./view.ts";
import { HOT_SHARE, SCANNED } from "./web.ts";

const { defineMetric } = defineChecks<typeof logEvents, ShardingMessage>();
const shards = nodeSelectors(SHARD);
const directories = nodeSelectors<Directory>("directory");
const directoryIn = (world: World) => directories.contextOrDisk(directories.one(world));
const mapIn = (world: World) => directoryIn(world).map ?? evenMap(shards.names(world));

/** Reads served. After a move or a change of traffic, counting starts again with the next batch. */
export interface Loads {
  readonly reads: Readonly<Record<NodeId, number>>;
  readonly batch: number;
  readonly traffic: string;
  readonly moved: boolean;
}

const total = ({ reads }: Loads) => sum(Object.values(reads));
const most = ({ reads }: Loads) => Math.max(0, ...Object.values(reads));

export const capacity = defineMetric<Loads>({
  id: "capacity",
  start: () => ({ reads: {}, batch: 0, traffic: "", moved: false }),
  on: {
    log: { moved: (loads) => ({ ...loads, moved: true }) },
    send: {
      Read(loads, { batch }, _, { settings }) {
        if (batch === loads.batch) return loads;
        const traffic = settings.parameters["traffic"]!;
        const reads = loads.moved || traffic !== loads.traffic ? {} : loads.reads;
        return { reads, batch, traffic, moved: false };
      },
      Values: (loads, { served }, { node }) => ({
        ...loads,
        reads: { ...loads.reads, [node]: (loads.reads[node] ?? 0) + served },
      }),
    },
  },
  read: (loads, world) => [
    percentValue("busiest", "busiest shard", most(loads), total(loads)),
    percentValue("fair", "fair share", 1, shards.all(world).length),
  ],
  figure(loads, world) {
    if (total(loads) === 0) return null;
    const n = shards.all(world).length;
    const hasFormula = loads.traffic === "hot-key" && !directoryIn(world).version;
    const shares = [most(loads) / total(loads)];
    if (hasFormula) shares.push(HOT_SHARE + (1 - HOT_SHARE) / n);
    return {
      type: "table",
      title: `${n} shards, ${total(loads)} reads`,
      columns: ["measured", "computed"].slice(0, shares.length),
      rows: [
        {
          label: "busiest shard",
          cells: shares.map((s) => ({ text: `${(100 * s).toFixed(1)} %` })),
        },
        { label: "capacity", cells: shares.map((s) => ({ text: `${(1 / s).toFixed(1)} ×` })) },
      ],
    };
  },
  plots(loads, world) {
    const names = shards.names(world);
    const all = total(loads) || 1;
    const bars = names.map((id, i) => [i, (100 * (loads.reads[id] ?? 0)) / all] as const);
    const fair = [-0.4, names.length - 0.6].map((x) => [x, 100 / names.length] as const);
    // A fixed scale, so that runs can be compared.
    const to = names.length > 4 && most(loads) <= all / 4 ? 25 : 100;
    const [x, y] = [axis("shard", { names }), axis("share", { unit: "%", from: 0, to })];
    const series = [
      measuredSeries("reads", "reads", "bars", bars),
      publishedSeries("fair", "fair share", "line", fair),
    ];
    return [{ id: "load", title: "Reads at each shard", x, y, series }];
  },
});

const table = (id: string, draw: (world: World) => Omit<Table, "type">) =>
  figureMetric(id, (world) => ({ type: "table", ...draw(world) }));

const shardCell = (shard: NodeId) => ({ text: shard, epoch: colorOf(shard) });

const map = table("map", (world) => ({
  title: "The directory’s map",
  rows: mapIn(world).map((range) => ({
    label: formatRange(range),
    cells: [shardCell(range.owner)],
  })),
}));

const neighbors = table("neighbours", (world) => {
  const slots = SCANNED.map((key) => slotOf(key, world.settings));
  const hashes = { label: "hash", cells: slots.map((slot) => ({ text: String(slot) })) };
  const owners = {
    label: "at",
    cells: slots.map((slot) => shardCell(rangeAt(mapIn(world), slot)!.owner)),
  };
  const rows = world.settings.parameters["placement"] === "hash" ? [hashes, owners] : [owners];
  return { title: "Six keys in a row", columns: SCANNED.map(String), rows };
});

export const metrics = [capacity, map, neighbors];
