/** How shards, directory, web server and their messages show. */
import type { NodeId } from "../../kernel/behavior.ts";
import { printValue } from "../../kernel/operation.ts";
import type { Cell } from "../../sdk/view/view.ts";
import { clientLook, clientPresenter } from "../../protocols/client-view.ts";
import { inMemory, legendOf, messageView, onDisk, presenterOf } from "../../protocols/look.ts";
import type { MessageLooks, ModeLook } from "../../protocols/look.ts";
import { plural } from "../../text/plural.ts";
import type { Directory } from "./directory.ts";
import { notes } from "./en/notes.ts";
import { SHARD, type Rows, type ShardingMessage } from "./messages.ts";
import { printRange, type Range } from "./ranges.ts";
import { EMPTY, type Shard, type Stored } from "./shard.ts";
import type { Web } from "./web.ts";

export const colourOf = (shard: NodeId) => Number(shard.slice(1));

const listed = (rows: Rows) =>
  Object.entries(rows).map(([key, { value }]) => `${key} = ${printValue(value)}`);

/** A single row in full, more as a count. */
function brief(rows: Rows): string {
  const all = listed(rows);
  return all.length > 1 ? `${all.length} rows` : all.join("");
}

const readCount = (n: number) => plural(n, "{n} read", "{n} reads");
const control = { glyph: "ring", tone: "leader", means: "map, load, orders" } as const;
const data = { glyph: "square", tone: "candidate", means: "rows that move" } as const;
const reads = { glyph: "triangle", tone: "client", means: "batch of reads" } as const;

const messages: MessageLooks<ShardingMessage> = {
  Read: { ...reads, label: ({ keys }) => readCount(keys.length) },
  Values: { ...reads, label: ({ refused }) => (refused.length > 0 ? "not all here" : "values") },
  GetMap: { ...control, label: "map?" },
  Map: { ...control, label: "map" },
  Poll: { ...control, label: "load?" },
  Load: { ...control, label: "load" },
  Move: { ...control, label: ({ move }) => `move ${printRange(move.range)}` },
  Moved: { ...control, label: "moved" },
  Copy: { ...data, label: ({ rows }) => `copy ${brief(rows)}`.trim() },
  Handover: { ...data, label: ({ rows }) => `handover ${brief(rows)}`.trim() },
  Copied: { glyph: "circle", tone: "candidate", label: "copied" },
  Accepted: { glyph: "circle", tone: "candidate", label: "accepted" },
};
const shared = { notes, message: messageView(messages) };

const shardModes = {
  serving: { role: "shard", tone: "follower", shape: "square", means: "shard" },
  copying: { role: "copying", tone: "candidate", shape: "square", means: "gives a range away" },
  handover: { role: "handover", tone: "candidate", shape: "square" },
} satisfies Record<string, ModeLook>;
const dir: ModeLook = { role: "directory", tone: "leader", shape: "hexagon", means: "directory" };
const web: ModeLook = { role: "server", tone: "client", shape: "rounded" };

function cellOf(range: Range, settled: boolean): Cell {
  const title = settled ? "a range that it serves" : "a copy that it does not serve yet";
  return { text: printRange(range), epoch: colourOf(range.owner), settled, title };
}

const shardDisk = ({ ranges, rows, incoming, version }: Stored) => ({
  cells: [
    ...ranges.map((range) => cellOf(range, true)),
    ...(incoming ? [cellOf(incoming.move.range, false)] : []),
  ],
  fields: onDisk({
    ranges: ranges.map(printRange).join(", ") || "none",
    rows: listed(rows).join(", ") || "none",
    "last move": version,
  }),
});

const directoryDisk = ({ version = 0, map = [] }: Partial<Directory>) => ({
  fields: onDisk({ version }, ...map.map((range) => [printRange(range), range.owner] as const)),
});

export const presenters = {
  client: clientPresenter(shared.message),
  [SHARD]: presenterOf<Shard, Stored>({
    ...shared,
    modes: shardModes,
    view(shard) {
      const caption = brief({ ...shard.rows, ...shard.incoming?.rows });
      // A hundred shards leave no room under each.
      if (shard.knobs["shards"] === "100") return { fields: shardDisk(shard).fields };
      return { ...shardDisk(shard), ...(caption && { caption }) };
    },
    down: (disk) => shardDisk({ ...EMPTY, ...disk }),
  }),
  directory: presenterOf<Directory, Directory>({
    ...shared,
    modes: { idle: dir, polling: dir, moving: dir },
    view: ({ move, ...rest }) => ({
      ...directoryDisk(rest),
      ...(move && { caption: `${printRange(move.range)} to ${move.range.owner}` }),
    }),
    down: directoryDisk,
  }),
  web: presenterOf<Web>({
    ...shared,
    modes: { routing: web, outdated: web },
    view: ({ version, batch }) => ({ fields: inMemory({ "map version": version, batch }) }),
  }),
};

export const legend = legendOf([shardModes, { dir, clientLook }], messages);
