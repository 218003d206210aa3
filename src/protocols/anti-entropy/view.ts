/** How replicas and their messages show. Under a replica stand f, m and the rows that have changed. */
import {
  clientRenderer,
  clientStyle,
  formatSeconds,
  createLegend,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  type Cell,
  type MessageStyles,
  type StateStyle,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import { REPLICA, type Replica, type ReplicaMessage, type Stored } from "./replica.ts";
import { isIntact, keys, type Row, type Rows } from "./rows.ts";
import { isNumbered, LARGE } from "./table.ts";

const formatRow = ([key, { value }]: readonly [string, Row]) => `${key} ${value ?? "†"}`;
const rowCount = (n: number) => plural(n, "{n} row", "{n} rows");

function brief(rows: Rows, count = Object.keys(rows).length): string {
  return count === 0 || count > 2
    ? rowCount(count)
    : Object.entries(rows).map(formatRow).join(", ");
}
/** In place of fields that may list thousands of rows. */
const singleField = (name: string, value: string) => ({ fields: [{ name, value }] });

const messages: MessageStyles<ReplicaMessage> = {
  Write: {
    glyph: "triangle",
    tone: "follower",
    legend: "newer rows",
    label: ({ rows, wholeTable }) => brief(rows, wholeTable && LARGE),
    varies: ({ rows, wholeTable }) => singleField("rows", brief(rows, wholeTable && LARGE)),
  },
  Hashes: {
    glyph: "ring",
    tone: "leader",
    legend: "hashes",
    label: ({ level, hashes }) => (level === 0 ? "root hash" : `${hashes.length} hashes`),
    varies: ({ level }) => singleField("level", String(level)),
  },
  Equal: { glyph: "circle", tone: "leader", label: "equal" },
  Leaves: {
    glyph: "square",
    tone: "candidate",
    legend: "all rows of differing leaves",
    label: ({ rows, count }) => brief(rows, count),
    varies: ({ leaves }) => singleField("leaves", String(leaves.length)),
  },
};
const message = createMessageRenderer(messages);

const stateStyles = {
  idle: { role: "replica", tone: "follower", shape: "circle", legend: "replica" },
  comparing: { role: "repair", tone: "leader", shape: "circle", legend: "compares trees" },
} satisfies Record<string, StateStyle>;

function cellOf([key, row]: readonly [string, Row]): Cell {
  return {
    text: formatRow([key, row]),
    column: key,
    epoch: row.at > 0 ? 2 : 1,
    settled: row.value !== null,
    conflict: !isIntact(row),
    title: `${row.value === null ? "tombstone" : "value"} of ${formatSeconds(row.at)}`,
  };
}

function shown({ rows = {} }: Partial<Stored>) {
  const named = Object.keys(rows)
    .filter((key) => !isNumbered(key))
    .toSorted()
    .map((key) => [key, rows[key]!] as const);
  const tombstones = named.filter(([, { value }]) => value === null).length;
  return {
    cells: named.filter(([key, { at }]) => keys.includes(key) || at > 0).map(cellOf),
    fields: onDisk({ rows: named.map(formatRow).join(", ") || "none", tombstones }),
  };
}

export const renderers = {
  client: clientRenderer(message),
  [REPLICA]: {
    ...createRenderer<Replica, Stored>({
      body: "database",
      stateStyles,
      logEvents,
      help,
      message,
      view: shown,
      down: shown,
    }),
    randomTimers: { bitRot: "flip a bit on its disk" },
  },
};

export const legend = createLegend([stateStyles, { clientLook: clientStyle }], messages);
