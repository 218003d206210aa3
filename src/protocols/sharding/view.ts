/** How shards, directory, web server and their messages show. */
import {
  clientRenderer,
  clientStyle,
  formatValue,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  numberOf,
  type Cell,
  type MessageStyles,
  type NodeId,
  type StateStyle,
} from "#sdk";
import type { Directory } from "./directory.ts";
import { logEvents } from "./text.ts";
import { SHARD, type Rows, type ShardingMessage } from "./messages.ts";
import { formatRange, type Range } from "./ranges.ts";
import { EMPTY, type Shard, type Stored } from "./shard.ts";
import type { Web } from "./web.ts";

export const colorOf = (shard: NodeId) => Number(shard.slice(1));

/** More shards than this leave no room for a label under each. */
export const MAX_LABELED_SHARDS = 32;

const listed = (rows: Rows) =>
  Object.entries(rows).map(([key, { value }]) => `${key} = ${formatValue(value)}`);

/** A single row in full, more as a count. */
function brief(rows: Rows): string {
  const all = listed(rows);
  return all.length > 1 ? `${all.length} rows` : all.join("");
}

const readCount = (n: number) => plural(n, "{n} read", "{n} reads");
const control = { glyph: "ring", tone: "leader", legend: "map, load, orders" } as const;
const data = { glyph: "square", tone: "candidate", legend: "rows that move" } as const;
const reads = { glyph: "triangle", tone: "client", legend: "batch of reads" } as const;

const messages: MessageStyles<ShardingMessage> = {
  Read: { ...reads, label: ({ keys }) => readCount(keys.length) },
  Values: { ...reads, label: ({ refused }) => (refused.length > 0 ? "not all here" : "values") },
  GetMap: { ...control, label: "map?" },
  Map: { ...control, label: "map" },
  Poll: { ...control, label: "load?" },
  Load: { ...control, label: "load" },
  Move: { ...control, label: ({ move }) => `move ${formatRange(move.range)}` },
  Moved: { ...control, label: "moved" },
  Copy: { ...data, label: ({ rows }) => `copy ${brief(rows)}`.trim() },
  Handover: { ...data, label: ({ rows }) => `handover ${brief(rows)}`.trim() },
  Copied: { glyph: "circle", tone: "candidate", label: "copied" },
  Accepted: { glyph: "circle", tone: "candidate", label: "accepted" },
};
const shared = { logEvents, message: createMessageRenderer(messages) };

const shardStyles = {
  serving: { role: "shard", tone: "follower", shape: "square", legend: "shard" },
  copying: { role: "copying", tone: "candidate", shape: "square", legend: "gives a range away" },
  handover: { role: "handover", tone: "candidate", shape: "square" },
} satisfies Record<string, StateStyle>;
const dir: StateStyle = {
  role: "directory",
  tone: "leader",
  shape: "hexagon",
  legend: "directory",
};
const web: StateStyle = { role: "server", tone: "client", shape: "rounded" };

function cellOf(range: Range, settled: boolean): Cell {
  const title = settled ? "a range that it serves" : "a copy that it does not serve yet";
  return { text: formatRange(range), epoch: colorOf(range.owner), settled, title };
}

const shardDisk = ({ ranges, rows, incoming, version }: Stored) => ({
  cells: [
    ...ranges.map((range) => cellOf(range, true)),
    ...(incoming ? [cellOf(incoming.move.range, false)] : []),
  ],
  fields: onDisk({
    ranges: ranges.map(formatRange).join(", ") || "none",
    rows: listed(rows).join(", ") || "none",
    "last move": version,
  }),
});

const directoryDisk = ({ version = 0, map = [] }: Partial<Directory>) => ({
  fields: onDisk({ version }, ...map.map((range) => [formatRange(range), range.owner] as const)),
});

export const renderers = {
  client: clientRenderer(shared.message),
  [SHARD]: createRenderer<Shard, Stored>({
    body: "database",
    ...shared,
    stateStyles: shardStyles,
    view(shard) {
      const caption = brief({ ...shard.rows, ...shard.incoming?.rows });
      const { cells, fields: stored } = shardDisk(shard);
      const jobs = [...(shard.service ? [shard.service.job] : []), ...shard.queue];
      const queued = jobs.reduce((n, job) => n + (job.type === "Read" ? job.keys.length : 1), 0);
      const fields = [...stored, ...inMemory({ "queued requests": queued })];
      if (numberOf(shard.parameters["shards"]) > MAX_LABELED_SHARDS) return { fields };
      return { cells, fields, ...(caption && { caption }) };
    },
    down: (disk) => shardDisk({ ...EMPTY, ...disk }),
  }),
  directory: createRenderer<Directory, Directory>({
    body: "server",
    ...shared,
    stateStyles: { idle: dir, polling: dir, moving: dir },
    view: ({ move, ...rest }) => ({
      ...directoryDisk(rest),
      ...(move && { caption: `${formatRange(move.range)} to ${move.range.owner}` }),
    }),
    down: directoryDisk,
  }),
  web: createRenderer<Web>({
    body: "server",
    ...shared,
    stateStyles: { routing: web, outdated: web },
    view: ({ version, batch }) => ({ fields: inMemory({ "map version": version, batch }) }),
  }),
};

export const legend = createLegend([shardStyles, { dir, clientLook: clientStyle }], messages);
