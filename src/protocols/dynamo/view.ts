/** Draws the store. A server shows its copies, the hints that it holds, and its progress toward a quorum. */
import {
  clientRenderer,
  clientStyle,
  createLegend,
  createMessageRenderer,
  createNarrator,
  formatSeconds,
  formatValue,
  inMemory,
  onDisk,
  valueColor,
  type Cell,
  type Field,
  type MessageStyles,
  type NodeRenderer,
  type NodeView,
  type Row,
  type Snapshot,
  type StateStyle,
  type StoredRow,
  type Tag,
} from "#sdk";
import { TIMED_OUT } from "./replies.ts";
import type { DynamoMessage, Version } from "./messages.ts";
import { REPLICA } from "./selectors.ts";
import type { Copies, DynamoContext, DynamoDisk, Hint, Hints, Operation } from "./state.ts";
import { help, logEvents, rowHelp } from "./text.ts";

const stateStyles = {
  coordinating: { role: "replica", tone: "leader", shape: "hexagon", legend: "coordinator" },
  idle: { role: "replica", tone: "follower", shape: "circle", legend: "server" },
  holding: { role: "replica", tone: "follower", shape: "dashed", legend: "server with hints" },
  client: clientStyle,
} satisfies Record<string, StateStyle>;

function versionOf(key: string, version: Version | null): string {
  return `${key} = ${formatValue(version?.value)}`;
}

/** Gives a message the color of the value that it carries. */
const colored = ({ version }: { readonly version: Version | null }) =>
  version === null ? {} : { value: formatValue(version.value) };

const messages: MessageStyles<DynamoMessage> = {
  WriteRequest: {
    glyph: "square",
    tone: "leader",
    label: ({ key, version, hint }) =>
      hint === null
        ? `write ${key} ${formatValue(version.value)}`
        : `${formatValue(version.value)} for ${hint}`,
    varies: colored,
    legend: "write",
  },
  WriteAck: { glyph: "circle", tone: "leader", label: "ack" },
  ReadRequest: {
    glyph: "triangle",
    tone: "follower",
    label: ({ key }) => `read ${key}`,
    legend: "read",
  },
  ReadResponse: {
    glyph: "diamond",
    tone: "follower",
    label: ({ key, version }) => versionOf(key, version),
    varies: colored,
  },
  Handoff: {
    glyph: "star",
    tone: "candidate",
    label: ({ key, version }) => `handoff ${versionOf(key, version)}`,
    varies: colored,
    legend: "hinted handoff",
  },
  HandoffAck: { glyph: "circle", tone: "candidate", label: "ack" },
  ReadRepair: {
    glyph: "ring",
    tone: "candidate",
    label: ({ key, version }) => `repair ${versionOf(key, version)}`,
    varies: colored,
    legend: "read repair",
  },
};

const viewMessage = createMessageRenderer(messages);

/** Draws a message, and labels a coordinator’s timeout as one. */
const message: NodeRenderer["message"] = (body, isBrief) => {
  const view = viewMessage(body, isBrief);
  return "reason" in body && body.reason === TIMED_OUT ? { ...view, label: "timed out" } : view;
};

export const dynamoLegend = createLegend([stateStyles], messages);

const replicaRenderer: Omit<NodeRenderer, "room"> = {
  body: "database",
  tone: (stateName) => (/reading|writing/.test(stateName) ? "leader" : "follower"),
  view: (state) => viewNode((state as Snapshot<DynamoContext>).context),
  down: ({ copies = {}, hints = {} }: DynamoDisk) => ({
    ...contentsOf(copies, listHints(hints)),
    fields: [...copyFields(copies), ...hintFields(hints)],
  }),
  message,
  narrate: createNarrator(logEvents),
};

/** A client says what the address in x means for Alice's order. */
const client: NodeRenderer = {
  ...clientRenderer(message, ({ f, key, value }) => {
    if (key === "y") return f === "read" ? "Which office?" : `Saving office ${formatValue(value)}…`;
    if (key !== "x") return undefined;
    return f === "read" ? "Which city?" : `Saving ${formatValue(value)}…`;
  }),
  request({ f, key, value }) {
    if (key !== "x" && key !== "y") return undefined;
    const field = key === "x" ? "city" : "office";
    return f === "read" ? `look up the ${field}` : `save ${field} ${formatValue(value)}`;
  },
  answer({ operation, outcome, value }) {
    if (operation.key !== "x") return {};
    const city = formatValue(operation.value);
    const isWrite = operation.f === "write";
    if (outcome === "fail" && !isWrite) return { text: "Timed out", note: "I can’t ship it!" };
    if (outcome !== "ok") return { note: isWrite ? `Is ${city} saved?` : "I can’t ship it!" };
    if (isWrite) return { text: `Saved ${city}` };
    return value === null ? {} : { text: `Ship to ${formatValue(value)}!` };
  },
};

/** Returns the renderers for a run with this many keys. A lone key is drawn as a picture of its city. */
export const dynamoRenderers = (keys: number) => ({
  [REPLICA]: { ...replicaRenderer, room: keys === 1 ? { photos: 1 } : { rows: keys } },
  client,
});

const LANDMARKS = new Map<string, NonNullable<NodeView["photos"]>[number]["subject"]>([
  ["Oslo", "landscape"],
  ["Rome", "colosseum"],
  ["Paris", "tower"],
  ["Lima", "beach"],
]);

interface HeldHint extends Hint {
  readonly node: string;
  readonly key: string;
}

const sortedEntries = <T>(record: Readonly<Record<string, T>>) =>
  Object.entries(record).toSorted(([a], [b]) => (a < b ? -1 : 1));

function listHints(hints: Hints): HeldHint[] {
  return sortedEntries(hints).flatMap(([node, byKey]) =>
    sortedEntries(byKey).map(([key, hint]) => ({ ...hint, node, key })),
  );
}

function viewNode({ copies, hints, current, queue, quorums }: DynamoContext): NodeView {
  // Every write creates hints, so show only those whose replica has had time to respond.
  const overdue = listHints(hints).filter((hint) => hint.overdue);
  const { role, tone, shape } =
    stateStyles[current ? "coordinating" : overdue.length > 0 ? "holding" : "idle"];
  return {
    role,
    tone,
    shape,
    ...(current ? { caption: describeProgress(current) } : idleStatus(copies, overdue)),
    ...contentsOf(copies, overdue),
    fields: [
      ...copyFields(copies),
      ...hintFields(hints),
      ...inMemory(
        ["N, R, W", `${quorums.n}, ${quorums.r}, ${quorums.w}`, help["N, R, W"]],
        ["coordinates", current && describeProgress(current), help.coordinates],
        {
          "responses from": current && (Object.keys(current.answers).join(", ") || "nobody"),
          waiting: queue.map(({ client, f, key }) => `${client} ${f} ${key}`).join(", ") || null,
        },
      ),
    ],
  };
}

function describeProgress({ f, key, answers, need }: Operation): string {
  return `${f} ${key}: ${Object.keys(answers).length} of ${need}`;
}

/** Returns an idle server's status line: who it holds hints for, or else the timestamp of its only copy. */
function idleStatus(
  copies: Copies,
  hints: readonly HeldHint[],
): Pick<NodeView, "caption" | "severity"> {
  const nodes = [...new Set(hints.map(({ node }) => node))];
  if (nodes.length > 0) return { caption: `hint for ${nodes.join(", ")}`, severity: "warning" };
  const [only, second] = Object.values(copies);
  return only && !second ? { caption: `timestamp ${formatSeconds(only.tag.counter)}` } : {};
}

/** Returns a server's data, as cells for the state table and as rows or pictures for the canvas. */
function contentsOf(
  copies: Copies,
  hints: readonly HeldHint[],
): Pick<NodeView, "cells" | "rows" | "photos"> {
  const describe = (key: string, version: Version) =>
    `${versionOf(key, version)}, written at ${describeTag(version.tag)}`;
  const own = sortedEntries(copies).map(([key, version]) => ({
    key,
    value: formatValue(version.value),
    title: describe(key, version),
  }));
  const held = hints.map((hint) => ({
    node: hint.node,
    key: hint.key,
    value: formatValue(hint.value),
    title: `hint for ${hint.node}: ${describe(hint.key, hint)}`,
  }));
  const cells: Cell[] = [
    ...held.map(({ node, key, value, title }) => ({
      text: `${node}: ${key} ${value}`,
      column: `${key} for ${node}`,
      epoch: valueColor(value),
      settled: false,
      title,
    })),
    ...own.map(({ key, value, title }) => ({
      text: `${key} ${value}`,
      column: key,
      epoch: valueColor(value),
      settled: true,
      title,
    })),
  ];
  // A hint gets a row only at a stand-in. At a replica, it would repeat the replica's own copy.
  const standIn = held
    .filter(({ key }) => !(key in copies))
    .map(({ node, value, title }): StoredRow => ({
      value,
      text: `${value} for ${node}`,
      pending: true,
      title,
    }));
  // The page gives the lesson's two keys their display names in a row's text, but not in its key.
  const named = own.map((row) =>
    /^[xy]$/.test(row.key) ? { ...row, text: `${row.key}: ${row.value}` } : row,
  );
  const rows: StoredRow[] = [...named, ...standIn];
  const photos = rows.map(({ value, pending = false }) => ({
    value,
    label: value,
    subject: LANDMARKS.get(value) ?? "house",
    pending,
  }));
  return { cells, rows, photos };
}

/** Formats a tag as its timestamp and coordinator. */
function describeTag({ counter, by }: Tag): string {
  return `${formatSeconds(counter)} by ${by}`;
}

function copyFields(copies: Copies): Field[] {
  const rows = sortedEntries(copies).map(([key, { value, tag }]): Row => [
    key,
    `${formatValue(value)} (${describeTag(tag)})`,
    rowHelp.key,
  ]);
  return onDisk(...rows);
}

function hintFields(hints: Hints): Field[] {
  const rows = sortedEntries(hints).map(([node, kept]): Row => [
    `hints for ${node}`,
    Object.entries(kept)
      .map(([key, { value }]) => `${key} = ${formatValue(value)}`)
      .join(", "),
    rowHelp.hints,
  ]);
  return onDisk(...rows);
}
