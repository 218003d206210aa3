/** Describes how the shards, the directory, the web server, and their messages are drawn. */
import {
  clientRenderer,
  clientStyle,
  describeOperation,
  formatValue,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  numberOf,
  valueColor,
  type NodeView,
  type Cell,
  type ClientReply,
  type ClientRequest,
  type Message,
  type MessageView,
  type Operation,
  type MessageStyles,
  type NodeId,
  type NodeRenderer,
  type StateStyle,
} from "#sdk";
import type { Directory } from "./directory.ts";
import { logEvents } from "./text.ts";
import { DIRECTORY, SHARD, type Rows, type ShardingMessage } from "./messages.ts";
import { formatRange, rangeAt, type Range } from "./ranges.ts";
import { EMPTY, type Shard, type Stored } from "./shard.ts";
import type { Web } from "./web.ts";

export const colorOf = (shard: NodeId) => valueColor(shard.slice(1));

/** The values whose colors the first four shards don't use, for the three cities in the story. */
const CITY_INKS = new Map(Object.entries({ Oslo: "5", Rome: "0", Lima: "6" }));
/** Returns the value that colors a city, so that it can't be mistaken for a shard. */
const cityInk = (city: string): string => CITY_INKS.get(city) ?? "0";

/** The most shards that leave room for a label on each. */
export const MAX_LABELED_SHARDS = 32;

const listed = (rows: Rows) =>
  Object.entries(rows).map(([key, { value }]) => `${key} = ${formatValue(value)}`);

/** Describes a single row in full, and more rows by their count. */
function brief(rows: Rows): string {
  const all = listed(rows);
  return all.length > 1 ? `${all.length} rows` : all.join("");
}

const readCount = (n: number) => plural(n, "{n} read", "{n} reads");
const control = { glyph: "ring", tone: "leader", legend: "map, load, orders" } as const;
const data = { glyph: "square", tone: "candidate", legend: "rows being moved" } as const;
const reads = { glyph: "triangle", tone: "client", legend: "batch of reads" } as const;

const messages: MessageStyles<ShardingMessage> = {
  Read: { ...reads, label: ({ keys }) => readCount(keys.length) },
  Values: { ...reads, label: ({ refused }) => (refused.length > 0 ? "wrong shard" : "answers") },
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

/** Puts a client's read or write in the story's words. */
function describeRequest(operation: Operation): string {
  const { f, key, value } = operation;
  if (f === "read") return `Where’s ${key}?`;
  return f === "write" ? `${key} → ${formatValue(value)}` : describeOperation(operation);
}

const styles = {
  ...messages,
  ClientRequest: {
    glyph: "diamond",
    tone: "client",
    label: ({ operation }: ClientRequest) => describeRequest(operation),
  } as const,
};
const drawMessage = createMessageRenderer<ShardingMessage>(styles);
const shared = {
  logEvents,
  // A reply that names a shard is the directory's normal answer, so it has no error mark.
  message: (message: Message): MessageView => {
    const view = drawMessage(message);
    const { type, leader } = message as Partial<ClientReply>;
    return type === "ClientReply" && leader && leader !== DIRECTORY
      ? { ...view, glyph: "circle" }
      : view;
  },
};

const shardStyles = {
  serving: { role: "shard", tone: "follower", shape: "square", legend: "shard" },
  copying: { role: "copying", tone: "candidate", shape: "square", legend: "shard, moving a range" },
  handover: { role: "handover", tone: "candidate", shape: "square" },
} satisfies Record<string, StateStyle>;
const dir: StateStyle = {
  role: "directory",
  tone: "leader",
  shape: "hexagon",
  legend: "directory",
};
const web: StateStyle = { role: "server", tone: "client", shape: "rounded" };

const rangeTitle = (served: boolean) =>
  served ? "A range that it serves" : "A copy that it doesn’t serve yet";

function cellOf(range: Range, settled: boolean): Cell {
  return {
    text: formatRange(range),
    epoch: colorOf(range.owner),
    settled,
    title: rangeTitle(settled),
  };
}

/** Returns a shard's ranges in the shard's color, followed by its data. A copy that isn't served yet is pending. */
function rowsOf({ ranges, rows, incoming }: Stored) {
  const rangeRow = (range: Range, pending: boolean) => ({
    value: range.owner.slice(1),
    text: formatRange(range),
    pending,
    title: rangeTitle(!pending),
  });
  const dataRows = (stored: Rows, pending: boolean) =>
    Object.entries(stored).map(([key, { value }]) => ({
      value: cityInk(formatValue(value)),
      text: `${key} = ${formatValue(value)}`,
      pending,
    }));
  return [
    ...ranges.map((range) => rangeRow(range, false)),
    ...(incoming ? [rangeRow(incoming.move.range, true)] : []),
    ...dataRows(rows, false),
    ...dataRows(incoming?.rows ?? {}, true),
  ];
}

const shardDisk = (stored: Stored) => ({
  rows: rowsOf(stored),
  cells: [
    ...stored.ranges.map((range) => cellOf(range, true)),
    ...(stored.incoming ? [cellOf(stored.incoming.move.range, false)] : []),
  ],
  fields: onDisk({
    ranges: stored.ranges.map(formatRange).join(", ") || "none",
    rows: listed(stored.rows).join(", ") || "none",
    "incoming copy": stored.incoming && (listed(stored.incoming.rows).join(", ") || "empty"),
    "last move": stored.version,
  }),
});

/** Returns the status line for a shard's part in a move, if it has one. */
function moveStatus({
  ranges,
  outgoing,
  copied,
  incoming,
}: Shard): Pick<NodeView, "caption" | "severity"> {
  if (!outgoing) return incoming ? { caption: "has a copy" } : {};
  if (!copied) return { caption: `copying to ${outgoing.range.owner}` };
  return rangeAt(ranges, outgoing.range.low)
    ? { caption: "not fenced", severity: "bad" }
    : { caption: "fenced", severity: "warning" };
}

const directoryDisk = ({ version = 0, map = [] }: Partial<Directory>) => ({
  rows: [
    {
      value: "0",
      text: plural(map.length, "{n} range", "{n} ranges"),
      title: "The map of ranges to shards",
    },
  ],
  fields: onDisk({ version }, ...map.map((range) => [formatRange(range), range.owner] as const)),
});

const client: NodeRenderer = {
  ...clientRenderer(shared.message, describeRequest),
  // On a phone, a bubble with a note such as “lost” has no room for more words.
  answer({ operation, outcome, value }) {
    if (outcome !== "ok") return {};
    if (operation.f === "write") return { text: describeRequest(operation) };
    if (operation.f !== "read") return {};
    const place = value === null ? "isn’t listed" : `is in ${formatValue(value)}`;
    return { text: `${operation.key} ${place}` };
  },
};

export const renderers = {
  client,
  [SHARD]: createRenderer<Shard, Stored>({
    body: "database",
    ...shared,
    stateStyles: shardStyles,
    room: { rows: 3, queue: 200 },
    view(shard) {
      const { cells, rows, fields: stored } = shardDisk(shard);
      const jobs = [...(shard.service ? [shard.service.job] : []), ...shard.queue];
      const queued = jobs.reduce((n, job) => n + (job.type === "Read" ? job.keys.length : 1), 0);
      const fields = [...stored, ...inMemory({ "queued requests": queued })];
      // The drawn queue holds twice the reads that each shard would get in a batch if they were spread evenly.
      const capacity = 2 * numberOf(shard.parameters["reads"]);
      const overloaded = queued > capacity;
      if (numberOf(shard.parameters["shards"]) > MAX_LABELED_SHARDS) return { fields, overloaded };
      return {
        cells,
        rows,
        fields,
        overloaded,
        queue: { length: queued, items: ["read"], capacity },
        ...(shard.parameters["placement"] === "hash" && { caption: "by hash" }),
        ...(overloaded && { caption: "hot spot", severity: "bad" }),
        ...moveStatus(shard),
      };
    },
    down: (disk) => shardDisk({ ...EMPTY, ...disk }),
  }),
  directory: createRenderer<Directory, Directory>({
    body: "server",
    ...shared,
    room: { rows: 1 },
    stateStyles: { idle: dir, polling: dir, moving: dir },
    view: ({ move, ...rest }) => ({
      ...directoryDisk(rest),
      ...(move && { caption: `${formatRange(move.range)} to ${move.range.owner}` }),
    }),
    down: directoryDisk,
  }),
  web: createRenderer<Web>({
    body: "crowd",
    ...shared,
    room: { status: 0 },
    stateStyles: { routing: web, outdated: web },
    view: ({ version, batch }) => ({ fields: inMemory({ "map version": version, batch }) }),
  }),
};

export const legend = createLegend([shardStyles, { dir, clientLook: clientStyle }], messages);
