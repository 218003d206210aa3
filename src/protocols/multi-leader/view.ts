/** Draws the leaders. Each one shows its rows or their pictures, and the version vectors or timestamp of x. */
import {
  clientRenderer,
  clientStyle,
  formatSeconds,
  formatValue,
  ruleOn,
  valueColor,
  formatVector,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  causalContext,
  type Cell,
  type MessageStyles,
  type NodeRenderer,
  type NodeView,
  type StateStyle,
  type StoredRow,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import { LEADER, leaderIndex, type Leader, type LeaderMessage, type Stored } from "./machine.ts";
import { byTimestamp, EMPTY, rowAt, VECTORS, type Row, type Rows } from "./rows.ts";

/** Names a write. The key x is the subject of the lesson’s story, so it goes without saying. */
const labelOf = (key: string, value: string) => (key === "x" ? value : `${key} ${value}`);

/** The destinations of the lesson’s trip. */
const SCENERY = new Map<string, NonNullable<NodeView["photos"]>[number]["subject"]>([
  ["Oslo", "landscape"],
  ["Rome", "colosseum"],
  ["Paris", "tower"],
]);

/** Sorts siblings by the leader that accepted them, which is the order of a vector's counters. */
const byLeader = (row: Row) =>
  row.toSorted((a, b) => leaderIndex(a.tag.by) - leaderIndex(b.tag.by));

const writesIn = (rows: Rows) =>
  Object.entries(rows)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([key, row]) =>
      byLeader(row).map((write) => ({
        key,
        text: `${key} ${formatValue(write.value)}`,
        write,
        row,
      })),
    );

const messages: MessageStyles<LeaderMessage> = {
  Changes: {
    glyph: "triangle",
    tone: "leader",
    legend: "changed rows",
    label({ rows }) {
      const writes = writesIn(rows);
      if (writes.length === 0) return "no news";
      const { key, write } = writes[0]!;
      return writes.length > 1 ? `${writes.length} writes` : labelOf(key, formatValue(write.value));
    },
    varies({ after, upTo, rows }) {
      if (after === upTo) return { glyph: "ring", tone: "plain" };
      const [only, second] = writesIn(rows);
      return only && !second ? { value: formatValue(only.write.value) } : {};
    },
  },
  Pull: { glyph: "square", tone: "follower", legend: "request for missed rows", label: "resend" },
};
const styled = createMessageRenderer(messages);

/** Draws a message. A client's request for x, and the reply, leave out the key. */
const message: NodeRenderer["message"] = (sent, isBrief) => {
  const view = styled(sent, isBrief);
  return { ...view, label: view.label.replace(/^x = |(?<=^write) x(?= )|(?<=^read) x$/, "") };
};

const stateStyles = {
  clear: { role: "leader", tone: "leader", shape: "hexagon", isLeader: true, legend: "leader" },
  conflict: {
    role: "conflict",
    tone: "candidate",
    shape: "hexagon",
    isLeader: true,
    legend: "has siblings",
  },
} satisfies Record<string, StateStyle>;

function viewTable({ table = EMPTY, count = 0 }: Partial<Stored>) {
  const writes = writesIn(table[0]!);
  const cells = writes.map(({ text, write, row }): Cell => ({
    text,
    epoch: valueColor(formatValue(write.value)),
    settled: true,
    conflict: row.length > 1,
    title: `written at ${write.tag.by}`,
  }));
  const vectors = writes.map(
    ({ text, write }) => [text, formatVector(causalContext([write])), help.vector] as const,
  );
  const rows = writes.map(({ key, write }): StoredRow => {
    const value = formatValue(write.value);
    return {
      ...(key === "x" ? { value } : { key, value, text: `${key}: ${value}` }),
      title: `${key} = ${value}, written at ${write.tag.by}`,
    };
  });
  const photos = rows.map(({ key = "x", value }) => ({
    value,
    label: labelOf(key, value),
    subject: SCENERY.get(value) ?? "house",
  }));
  return { cells, rows, photos, fields: onDisk({ writes: count }, ...vectors) };
}

/** Returns the status line, which shows what the leader compares when two versions of x meet. */
function describeVersions(leader: Leader): string | null {
  const row = rowAt(leader.table, "x");
  if (row.length === 0) return null;
  if (byTimestamp(leader)) return `timestamp ${formatSeconds(row[0]!.at)}`;
  if (!ruleOn(leader, VECTORS)) return null;
  if (row.length > 2 || leader.received.length > 3)
    return row.length > 1 ? `${row.length} siblings` : null;
  const vectors = byLeader(row).map((write) => {
    const counters = causalContext([write]);
    return `(${leader.received.map((_, i) => counters[`n${i + 1}`] ?? 0).join(", ")})`;
  });
  return vectors.length === 1 ? `vector ${vectors[0]}` : vectors.join(" ");
}

const client: NodeRenderer = {
  ...clientRenderer(message, ({ f, key, value }) => {
    if (key !== "x") return undefined;
    return f === "read" ? "Checking…" : `Saving ${formatValue(value)}…`;
  }),
  request({ f, key, value }) {
    if (key !== "x" && key !== "y") return undefined;
    if (f === "read") return key === "x" ? "check the trip" : "check the wish";
    return `${key === "x" ? "save" : "wish for"} ${formatValue(value)}`;
  },
  answer({ operation, outcome, value, data }) {
    if (outcome !== "ok") return {};
    const text = formatValue(operation.f === "read" ? value : operation.value);
    if (operation.f === "write" && operation.key === "x" && SCENERY.has(text))
      return { text: `${text}, paid $400` };
    if (data?.["siblings"] && operation.key === "x" && !text.includes("+"))
      return { text, note: "which one?" };
    // A set or a list of siblings needs the whole line.
    if (data?.["siblings"] || text.includes("+"))
      return {
        text,
        note:
          operation.f === "write"
            ? "saved"
            : operation.key === "x"
              ? "just read"
              : `read ${operation.key}`,
      };
    return operation.key === "x"
      ? { text: `${operation.f === "write" ? "Saved" : "I see"} ${text}` }
      : {};
  },
};

/** Returns the renderers, with the given room in each leader. */
export const createRenderers = (room: NonNullable<NodeRenderer["room"]>) => ({
  client,
  [LEADER]: createRenderer<Leader, Stored>({
    body: "database",
    room,
    stateStyles,
    logEvents,
    help,
    message,
    view(leader) {
      const caption = describeVersions(leader);
      return { ...viewTable(leader), ...(caption !== null && { caption }) };
    },
    down: viewTable,
  }),
});

export const legend = createLegend([stateStyles, { client: clientStyle }], messages);
