/** How a node of the store and what it sends show. */
import {
  clientStyle,
  fingerprint,
  formatSeconds,
  formatValue,
  inMemory,
  createLegend,
  createMessageRenderer,
  createNarrator,
  onDisk,
  type Badge,
  type Cell,
  type Field,
  type Message,
  type MessageStyles,
  type MessageView,
  type NodeRenderer,
  type NodeView,
  type Row,
  type Snapshot,
  type StateStyle,
  type Tag,
} from "#sdk";
import { help, logEvents, rowHelp } from "./text.ts";
import type { DynamoMessage, Version } from "./messages.ts";
import type { Copies, DynamoContext, DynamoDisk, Hints, Operation } from "./state.ts";

const legend: Readonly<Record<string, StateStyle>> = {
  coordinating: {
    role: "replica",
    tone: "leader",
    shape: "hexagon",
    legend: "node, coordinating a read or a write",
  },
  idle: { role: "replica", tone: "follower", shape: "circle", legend: "node" },
  keeping: {
    role: "replica",
    tone: "follower",
    shape: "dashed",
    legend: "node, keeping something for another",
  },
  client: clientStyle,
};

function versionOf(key: string, version: Version | null): string {
  return `${key} = ${formatValue(version?.value)}`;
}

const messages: MessageStyles<DynamoMessage> = {
  WriteRequest: {
    glyph: "square",
    tone: "leader",
    label: ({ key, version }) => `write ${key} ${formatValue(version.value)}`,
    legend: "write, and its acknowledgement",
  },
  WriteAck: { glyph: "circle", tone: "leader", label: "has it" },
  ReadRequest: {
    glyph: "triangle",
    tone: "follower",
    label: ({ key }) => `read ${key}`,
    legend: "read, and its answer",
  },
  ReadResponse: {
    glyph: "diamond",
    tone: "follower",
    label: ({ key, version }) => versionOf(key, version),
  },
  Handoff: {
    glyph: "star",
    tone: "candidate",
    label: ({ key, version }) => `handoff ${versionOf(key, version)}`,
    legend: "write kept for another; handoff",
  },
  HandoffAck: { glyph: "circle", tone: "candidate", label: "has it" },
  ReadRepair: {
    glyph: "ring",
    tone: "candidate",
    label: ({ key, version }) => `repair ${versionOf(key, version)}`,
    legend: "read repair",
  },
};

export const dynamoLegend = createLegend([legend], messages);

const style = createMessageRenderer(messages);

/** How a message of the store shows. */
export function viewMessage(message: Message): MessageView {
  const dynamo = message as DynamoMessage;
  if (dynamo.type !== "WriteRequest" || dynamo.hint === null) return style(message);
  const label = `${dynamo.key} ${formatValue(dynamo.version.value)}, for ${dynamo.hint}`;
  return { ...style(message), glyph: "star", tone: "candidate", label };
}

export const replicaRenderer: NodeRenderer = {
  body: "database",
  tone: (stateName) => (/reading|writing/.test(stateName) ? "leader" : "follower"),
  view: (state) => viewNode(state as Snapshot<DynamoContext>),
  down: (disk) => {
    const { copies = {}, hints = {} } = disk as DynamoDisk;
    const badge = badgeOf(hints, () => true);
    return {
      cells: cellsOf(copies, hints, () => true),
      fields: [...copyFields(copies), ...hintFields(hints)],
      ...(badge ? { badge } : {}),
    };
  },
  message: viewMessage,
  narrate: createNarrator(logEvents),
};

// ── A node ────────────────────────────────────────────────────────────────────────────────────────────────────

/** A hint whose node may just be about to answer is not shown on the stage. */
const overdue = (hint: { readonly overdue: boolean }): boolean => hint.overdue;

function viewNode({ context }: { context: DynamoContext }): NodeView {
  const { copies, hints, current, queue, quorums } = context;
  const badge = badgeOf(hints, overdue);
  return {
    role: "replica",
    tone: current ? "leader" : "follower",
    shape: current ? "hexagon" : badge ? "dashed" : "circle",
    ...(badge ? { badge } : {}),
    ...(current ? { caption: captionOf(current), ring: "failover" } : {}),
    cells: cellsOf(copies, hints, overdue),
    fields: [
      ...copyFields(copies),
      ...hintFields(hints),
      ...inMemory(
        ["N, R, W", `${quorums.n}, ${quorums.r}, ${quorums.w}`, help["N, R, W"]],
        ["coordinates", current && captionOf(current), help.coordinates],
        {
          "has answers of": current && (Object.keys(current.answers).join(", ") || "nobody"),
          waiting: queue.map(({ client, f, key }) => `${client} ${f} ${key}`).join(", ") || null,
        },
      ),
    ],
  };
}

function captionOf({ f, key, answers, need }: Operation): string {
  return `${f} ${key}: ${Object.keys(answers).length} of ${need}`;
}

function badgeOf(hints: Hints, shows: (hint: { overdue: boolean }) => boolean): Badge | null {
  const nodes = Object.entries(hints)
    .filter(([, kept]) => Object.values(kept).some(shows))
    .map(([node]) => node)
    .toSorted();
  if (nodes.length === 0) return null;
  const all = nodes.join(" ");
  return { text: `for ${all}`, title: `keeps something for ${all}` };
}

/** Copies of one write look alike: the colour is the version's. */
function colorOf({ counter, by }: Tag): number {
  return Math.abs(fingerprint(`${counter} ${by}`)) % 8;
}

function cellsOf(
  copies: Copies,
  hints: Hints,
  shows: (hint: { overdue: boolean }) => boolean,
): Cell[] {
  const byKey = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]) =>
    a < b ? -1 : 1;
  const own = Object.entries(copies)
    .toSorted(byKey)
    .map(([key, version]): Cell => ({
      text: `${key} ${formatValue(version.value)}`,
      column: key,
      epoch: colorOf(version.tag),
      settled: true,
      title: `${key} = ${formatValue(version.value)}, written at ${describeTag(version.tag)}`,
    }));
  const kept = Object.entries(hints)
    .toSorted(byKey)
    .flatMap(([node, all]) =>
      Object.entries(all)
        .toSorted(byKey)
        .filter(([, hint]) => shows(hint))
        .map(([key, hint]): Cell => ({
          text: `${node}: ${key} ${formatValue(hint.value)}`,
          column: `${key} for ${node}`,
          epoch: colorOf(hint.tag),
          settled: false,
          title: `kept for ${node}: ${key} = ${formatValue(hint.value)}, written at ${describeTag(hint.tag)}`,
        })),
    );
  // Where there is no room for all, the last ones stay.
  return [...kept, ...own];
}

/** A tag as the clock of the node that gave it. */
function describeTag({ counter, by }: Tag): string {
  return `${formatSeconds(counter)} by ${by}`;
}

function copyFields(copies: Copies): Field[] {
  const rows = Object.entries(copies)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, { value, tag }]): Row => [
      key,
      `${formatValue(value)} (${describeTag(tag)})`,
      rowHelp.key,
    ]);
  return onDisk(...rows);
}

function hintFields(hints: Hints): Field[] {
  const rows = Object.entries(hints)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([node, kept]): Row => [
      `hints for ${node}`,
      Object.entries(kept)
        .map(([key, { value }]) => `${key} = ${formatValue(value)}`)
        .join(", "),
      rowHelp.hints,
    ]);
  return onDisk(...rows);
}
