/** How leaders and their messages show. A value has the colour of the leader that accepted it. */
import {
  clientRenderer,
  clientStyle,
  formatValue,
  formatVector,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  causalContext,
  type Cell,
  type MessageStyles,
  type StateStyle,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import { LEADER, leaderIndex, type Leader, type LeaderMessage, type Stored } from "./leader.ts";
import { EMPTY, valueOf, type Rows } from "./rows.ts";

const writesIn = (rows: Rows) =>
  Object.entries(rows)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([key, row]) =>
      row.map((write) => ({ text: `${key} ${formatValue(write.value)}`, write, row })),
    );

const messages: MessageStyles<LeaderMessage> = {
  Changes: {
    glyph: "triangle",
    tone: "leader",
    legend: "changed rows",
    label({ rows, upTo }) {
      const writes = writesIn(rows);
      if (writes.length === 0) return `${upTo} so far`;
      return writes.length > 1 ? `${writes.length} writes` : writes[0]!.text;
    },
    varies: ({ after, upTo }) => (after === upTo ? { glyph: "ring", tone: "plain" } : {}),
  },
  Pull: { glyph: "square", tone: "follower", legend: "asks for missed rows", label: "missed some" },
};
const message = createMessageRenderer(messages);

const stateStyles = {
  clear: { role: "leader", tone: "leader", shape: "hexagon", legend: "leader" },
  conflict: { role: "conflict", tone: "candidate", shape: "hexagon", legend: "has siblings" },
} satisfies Record<string, StateStyle>;

function shown({ table = EMPTY, count = 0 }: Partial<Stored>) {
  const writes = writesIn(table[0]!);
  const cells = writes.map(({ text, write, row }): Cell => ({
    text,
    epoch: leaderIndex(write.tag.by) + 1,
    settled: true,
    conflict: row.length > 1,
    title: `written at ${write.tag.by}`,
  }));
  const vectors = writes.map(
    ({ text, write }) => [text, formatVector(causalContext([write])), help.vector] as const,
  );
  return { cells, fields: onDisk({ writes: count }, ...vectors) };
}

export const renderers = {
  client: clientRenderer(message),
  [LEADER]: createRenderer<Leader, Stored>({
    body: "database",
    stateStyles,
    logEvents,
    help,
    message,
    view(leader) {
      const merged = Object.values(leader.table[0]!)
        .filter((row) => row.length > 1 && leader.parameters["resolution"] === "merge")
        .map((row) => formatValue(valueOf(leader, row)));
      return { ...shown(leader), ...(merged.length > 0 && { caption: `merged: ${merged[0]}` }) };
    },
    down: shown,
  }),
};

export const legend = createLegend([stateStyles, { clientLook: clientStyle }], messages);
