/** Draws the replicas. Each one shows rows f and m, and lists any other changed rows in its cells. */
import {
  numeral,
  clientRenderer,
  clientStyle,
  formatSeconds,
  formatValue,
  createLegend,
  createMessageRenderer,
  onDisk,
  ruleOn,
  valueColor,
  createRenderer,
  type Cell,
  type ClientRequest,
  type MessageStyles,
  type NodeRenderer,
  type NodeView,
  type StateStyle,
  type StoredRow,
} from "#sdk";
import { customerOf, CUSTOMERS, help, logEvents } from "./text.ts";
import { REPLICA, type Replica, type ReplicaMessage, type Stored } from "./machine.ts";
import { CHECKSUM, isIntact, keys, type Row, type Rows } from "./rows.ts";
import { isNumbered, LARGE } from "./table.ts";

/** Describes a row for the canvas, such as `Fay: Oslo`. */
const labelOf = ([key, { value }]: Entry) => `${customerOf(key)}: ${value ?? "deleted"}`;
const formatRow = ([key, { value }]: readonly [string, Row]) => `${key} ${value ?? "†"}`;
const rowCount = (n: number) => `${numeral(n)} ${n === 1 ? "row" : "rows"}`;

function brief(rows: Rows, count = Object.keys(rows).length): string {
  return count === 0 || count > 2 ? rowCount(count) : Object.entries(rows).map(labelOf).join(", ");
}
/** Replaces a message's inspector fields, which could list thousands of rows. */
const singleField = (name: string, value: string) => ({ fields: [{ name, value }] });

const messages: MessageStyles<ReplicaMessage> = {
  Write: {
    glyph: "triangle",
    tone: "follower",
    legend: "newer rows",
    label: ({ rows, wholeTable }) => brief(rows, wholeTable && LARGE),
    varies: ({ rows, wholeTable }) => {
      const [only, second] = Object.values(rows);
      return {
        ...singleField("rows", brief(rows, wholeTable && LARGE)),
        ...(only && !second && { value: only.value ?? "gone" }),
      };
    },
  },
  Hashes: {
    glyph: "ring",
    tone: "leader",
    legend: "hashes",
    label: ({ level, hashes }) => (level === 0 ? "root hash" : `${numeral(hashes.length)} hashes`),
    varies: ({ level }) => singleField("level", String(level)),
  },
  Equal: { glyph: "circle", tone: "leader", label: "equal" },
  Leaves: {
    glyph: "square",
    tone: "candidate",
    legend: "rows from leaves that differ",
    label: ({ rows, count }) => brief(rows, count),
    varies: ({ leaves }) => singleField("leaves", String(leaves.length)),
  },
};
const styled = createMessageRenderer(messages);

/** Styles a message, and words a client's request for a customer's row as the customer would. */
const message: NodeRenderer["message"] = (sent, isBrief) => {
  const view = styled(sent, isBrief);
  if (view.glyph === "cross") return { ...view, tone: "traitor" };
  if (sent.type !== "ClientRequest")
    return { ...view, label: view.label.replace(/^f = /, "Fay: ") };
  const { f, key = "", value } = (sent as ClientRequest).operation;
  const name = CUSTOMERS.get(key);
  if (!name) return view;
  if (f === "write") return { ...view, label: `${name} moved to ${formatValue(value)}` };
  return { ...view, label: f === "read" ? `${name}’s address?` : `delete ${name}` };
};

const stateStyles = {
  idle: { role: "replica", tone: "follower", shape: "circle", legend: "replica" },
  comparing: { role: "repair", tone: "follower", shape: "circle" },
} satisfies Record<string, StateStyle>;

type Entry = readonly [key: string, row: Row];

const titleOf = ({ value, at }: Row) =>
  `${value === null ? "tombstone" : "value"} written at ${formatSeconds(at)}`;

function cellOf([key, row]: Entry): Cell {
  return {
    text: formatRow([key, row]),
    column: key,
    epoch: valueColor(row.value ?? "gone"),
    settled: row.value !== null,
    conflict: !isIntact(row),
    title: titleOf(row),
  };
}

/** Returns a row for the canvas. Only `hasChecksum` reveals damage. */
function storedRowOf([key, row]: Entry, hasChecksum: boolean): StoredRow {
  const [title, text] = [titleOf(row), labelOf([key, row])];
  if (row.value !== null)
    return { value: row.value, text, conflict: hasChecksum && !isIntact(row), title };
  return { value: "gone", text, pending: true, title };
}

/** Returns a picture of where a replica thinks that Fay lives, or of her tombstone. */
function photosOf(row: Row | undefined): NonNullable<NodeView["photos"]> {
  if (!row) return [];
  const { value } = row;
  if (value === null)
    return [
      {
        value: "gone",
        label: "deleted",
        subject: "tombstone",
        childSubject: "house",
        pending: true,
      },
    ];
  const subject = !isIntact(row) ? "fog" : value === "Rome" ? "colosseum" : "landscape";
  return [{ value, label: value, subject }];
}

function statusOf(
  entries: readonly Entry[],
  hasChecksum: boolean,
): Pick<NodeView, "caption" | "severity"> {
  const corrupt = entries.find(([, row]) => hasChecksum && !isIntact(row));
  if (corrupt) return { caption: `corrupt row: ${customerOf(corrupt[0])}`, severity: "bad" };
  const deleted = entries.find(([, row]) => row.value === null);
  return {
    caption: deleted ? `tombstone for ${customerOf(deleted[0])}` : rowCount(entries.length),
  };
}

function viewTable({ rows = {}, hasTable = false }: Partial<Stored>, hasChecksum = false) {
  const all = Object.keys(rows);
  const named = all
    .filter((key) => !isNumbered(key))
    .toSorted()
    .map((key): Entry => [key, rows[key]!]);
  const tombstones = named.filter(([, { value }]) => value === null).length;
  const featured = [
    ...named.filter(([key]) => keys.includes(key)),
    ...named.filter(([key, { at }]) => !keys.includes(key) && at > 0),
  ];
  const updated = numeral(all.length - named.length);
  const contents = hasTable
    ? {
        rows: [
          { value: "old", text: "9M rows", title: rowCount(LARGE) },
          { value: "new", text: `${updated} moves`, title: `${updated} recently updated rows` },
        ],
      }
    : {
        rows: featured.slice(0, keys.length).map((entry) => storedRowOf(entry, hasChecksum)),
        ...statusOf(named, hasChecksum),
      };
  return {
    ...contents,
    photos: photosOf(rows["f"]),
    cells: featured.map(cellOf),
    fields: onDisk({ rows: named.map(formatRow).join(", ") || "none", tombstones }),
  };
}

/** A client names the customer whose row it uses. Fay’s address is where her laptop goes. */
const client: NodeRenderer = {
  ...clientRenderer(message, ({ f, key, value }) => {
    if (f === "write") return `Saving ${formatValue(value)}…`;
    return f === "read" ? `Where’s ${customerOf(key ?? "")}?` : "Deleting…";
  }),
  request({ f, key = "", value }) {
    const name = customerOf(key);
    if (f === "write") return `move ${name} to ${formatValue(value)}`;
    return f === "read" ? `look up ${name}` : f === "delete" ? `delete ${name}` : undefined;
  },
  answer({ operation, outcome, value }) {
    if (outcome !== "ok") return {};
    const name = customerOf(operation.key ?? "");
    if (operation.f === "delete") return { text: `${name} deleted`, note: undefined };
    if (operation.f === "write") return { text: `${name} → ${formatValue(operation.value)}` };
    if (operation.key !== "f" && value !== null) return { text: `${name}: ${formatValue(value)}` };
    return { text: value === null ? "No address" : `Laptop → ${formatValue(value)}` };
  },
};

/** Returns the renderers. A replica of the large table has no room for a picture of Fay’s address. */
export const renderersFor = (isLarge: boolean) => ({
  client,
  [REPLICA]: {
    ...createRenderer<Replica, Stored>({
      body: "database",
      room: isLarge ? { rows: 2 } : { rows: 2, photos: 1 },
      stateStyles,
      logEvents,
      help,
      message,
      view: (replica) => viewTable(replica, ruleOn(replica, CHECKSUM)),
      down(disk) {
        const { cells, fields, rows, photos } = viewTable(disk);
        return { cells, fields, rows, photos };
      },
    }),
    randomTimers: { bitRot: "flip a bit on its disk" },
  },
});

export const legend = createLegend([stateStyles, { client: clientStyle }], messages);
