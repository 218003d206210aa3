/** How the store's replicas, clients, and messages look. */
import {
  describeOperation,
  formatValue,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  workloadLabel,
  type Cell,
  type Field,
  type LegendEntry,
  type Message,
  type MessageStyle,
  type MessageStyles,
  type MessageView,
  type NodeView,
  type NodeRenderer,
  type Operation,
  type Row,
  type Siblings,
  type StateStyle,
  type StoredRow,
  type Tag,
  type Tone,
  type VersionVector,
} from "#sdk";
import type { StoreClientContext } from "./client.ts";
import { help, logEvents, rowHelp } from "./text.ts";
import type { Copies, ForwardReply, Mode, Reply, StoreMessage } from "./messages.ts";
import { owed } from "./local-copy.ts";
import { primaryOf } from "./primary.ts";
import type { Coordination, ReplicaContext, Request } from "./state.ts";

// Messages

/** Gives a message the color of the value that it carries, if it carries one. */
const carrying = (value: unknown): Partial<MessageView> =>
  value === null || value === undefined ? {} : { value: formatValue(value) };

const carryingVersions = ({ versions }: { readonly versions: Siblings }) =>
  carrying(versions[0]?.value);

/** Returns the style of a response: a circle if the operation succeeded, and a cross otherwise. */
const result = (tone: Tone): MessageStyle<Reply | ForwardReply> => ({
  glyph: "circle",
  tone,
  label: ({ result: { outcome, value, siblings } }) =>
    outcome === "ok"
      ? (siblings ?? [value]).map(formatValue).join("|")
      : outcome === "fail"
        ? "refused"
        : "outcome unknown",
  varies: ({ result: { outcome, value } }) =>
    outcome === "ok" ? carrying(value) : { glyph: "cross", tone: "candidate" },
});

const styles: MessageStyles<StoreMessage> = {
  Read: { glyph: "diamond", tone: "client", label: ({ key }) => `Read ${key}` },
  Write: {
    glyph: "diamond",
    tone: "client",
    label: ({ key, value }) => `Write ${key} ${formatValue(value)}`,
    varies: ({ value }) => carrying(value),
  },
  Reply: result("client"),
  Query: { glyph: "ring", tone: "candidate", label: ({ key }) => `Query ${key}` },
  QueryReply: {
    glyph: "circle",
    tone: "follower",
    label: ({ versions }) => `has ${formatValues(versions)}`,
    varies: carryingVersions,
  },
  Store: {
    glyph: "square",
    tone: "leader",
    label: ({ key, versions }) => `Store ${key}=${formatValues(versions)}`,
    varies: carryingVersions,
  },
  StoreReply: { glyph: "circle", tone: "follower", label: "stored" },
  Replicate: {
    glyph: "square",
    tone: "leader",
    label: ({ key, versions }) => `Replicate ${key}=${formatValues(versions)}`,
    varies: carryingVersions,
  },
  Ack: { glyph: "circle", tone: "follower", label: ({ key }) => `Ack ${key}` },
  Forward: {
    glyph: "triangle",
    tone: "client",
    label: ({ f, key, value }) =>
      f === "read" ? `Forward read ${key}` : `Forward ${key}=${formatValue(value)}`,
    varies: ({ value }) => carrying(value),
  },
  ForwardReply: result("follower"),
  Heartbeat: { glyph: "bar", tone: "follower", label: "Heartbeat" },
  Sync: { glyph: "star", tone: "leader", label: "Sync" },
  SyncReply: { glyph: "star", tone: "follower", label: "SyncReply" },
};

const view = createMessageRenderer(styles);

function message(sent: Message): MessageView {
  const fields = Object.entries(sent)
    .filter(([name]) => name !== "type")
    .map(([name, value]) => ({ name, value: describeField(name, value) }));
  return { ...view(sent), fields };
}

function formatValues(versions: Siblings): string {
  return versions.map(({ value }) => formatValue(value)).join("|") || "nothing";
}

function describeField(name: string, value: unknown): string {
  if (name === "versions") return describeVersions(value as Siblings);
  if (name === "context") return describeVector(value as VersionVector) || "nothing read yet";
  if (name === "copies")
    return Object.entries(value as Copies)
      .map(([key, versions]) => `${key}: ${describeVersions(versions)}`)
      .join("; ");
  return formatValue(value);
}

// Replicas

/** The tooltip of each mode's badge. */
const MODE_LEGENDS: Readonly<Record<Mode, string>> = {
  CP: "CP (consistent): a replica responds only after it hears from a majority",
  AP: "AP (available): each replica responds from its own copy",
  CA: "CA (consistent and available until something fails): one primary writes to every replica",
};

const idle: StateStyle = { role: "replica", tone: "follower", shape: "circle", legend: "replica" };
const leading: StateStyle = {
  role: "primary",
  tone: "leader",
  shape: "hexagon",
  isLeader: true,
  legend: "primary (CA)",
};
const refusing: StateStyle = {
  role: "replica",
  tone: "candidate",
  shape: "dashed",
  legend: "refuses",
};
/** The style of a replica that is working on a request. */
const serving: StateStyle = { ...idle, tone: "client" };
const catchingUp: StateStyle = { ...idle, tone: "plain" };

const phaseOf = (stateName: string): string => stateName.slice(stateName.lastIndexOf(".") + 1);

/** Returns the status line and the timer ring for a phase. */
function phaseStyle(
  phase: string,
  context: ReplicaContext,
): Partial<Pick<NodeView, "caption" | "ring">> {
  const { current } = context;
  const total = context.peers.length + 1;
  switch (phase) {
    case "querying":
      return {
        caption: `${Object.keys(current!.copies).length} of ${total} answered`,
        ring: "patience",
      };
    case "storing":
      return {
        caption: `${current!.stored.length} of ${context.mode === "CA" ? context.view.length : total} stored`,
        ring: "patience",
      };
    case "forwarding":
      return { caption: `forwarded to ${current!.primary}`, ring: "forwardPatience" };
    case "comparing":
      return { caption: "comparing copies" };
    case "handingOff":
      return { caption: `no reply: ${owed(context).join(" ")}`, ring: "hintInterval" };
    case "refusing":
      return {
        caption: context.mode === "CA" ? `can’t hear ${context.silent.join(" ")}` : "no majority",
      };
    default:
      return context.refusal === null ? {} : { caption: context.refusal };
  }
}

export const replicaRenderer = createRenderer<ReplicaContext, ReplicaContext>({
  body: "database",
  room: { rows: 2 },
  stateStyles: {
    starting: idle,
    CP: idle,
    "CP.refusing": refusing,
    "CP.coordinating.querying": serving,
    "CP.coordinating.storing": serving,
    AP: idle,
    "AP.handingOff": catchingUp,
    CA: idle,
    "CA.forwarding": serving,
    "CA.storing": serving,
    "CA.comparing": catchingUp,
    "CA.refusing": refusing,
  },
  logEvents,
  help,
  message,
  view(context, stateName) {
    const { mode, copies, hints } = context;
    const phase = phaseOf(stateName);
    const leads = mode === "CA" && primaryOf(context) === context.id;
    const { legend: _, ...style } = phase === "refusing" ? refusing : leads ? leading : idle;
    return {
      ...style,
      badge: { text: mode, title: MODE_LEGENDS[mode] },
      ...phaseStyle(phase, context),
      // Only AP mode acknowledges a write early. In another mode, leftover hints don't describe the current value.
      ...contentsOf(copies, mode === "AP" ? hints : {}),
      severity: phase === "refusing" ? "bad" : phase === "handingOff" ? "warning" : "plain",
    };
  },
  fields(context, stateName) {
    const { mode, current, queue } = context;
    const phase = phaseOf(stateName);
    return [
      ...durableFields(context),
      ...inMemory({ phase }, ...(current ? coordinationRows(current, mode) : [])),
      ...inMemory({ waiting: queue.map(describeRequest).join(", ") || null }),
      ...(mode === "CA"
        ? inMemory({ view: context.view.join(" "), silent: context.silent.join(" ") || "none" })
        : []),
    ];
  },
  down: (disk) => ({
    ...contentsOf(disk.copies ?? {}, disk.hints ?? {}),
    fields: durableFields(disk),
  }),
});

function coordinationRows({ request, versions, copies }: Coordination, stateName: Mode): Row[] {
  const found = Object.entries(copies).map(([id, held]) => `${id}: ${describeVersions(held)}`);
  return [
    ["coordinates", describeRequest(request)],
    ...(versions === null && stateName === "CP" ? [["found", found.join("; ")] as const] : []),
  ];
}

function describeRequest({ client, f, key, value }: Request): string {
  return `${client}: ${f === "write" ? `write ${key} ${formatValue(value)}` : `read ${key}`}`;
}

function durableFields({ copies = {}, hints = {}, issued = 0 }: Partial<ReplicaContext>): Field[] {
  return onDisk(
    ...Object.entries(copies).map(([key, versions]): Row => [
      key,
      describeVersions(versions),
      rowHelp.key,
    ]),
    {
      hints:
        owed({ hints })
          .map((peer) => `${peer}: ${hints[peer]!.join(" ")}`)
          .join("; ") || "none",
      issued,
    },
  );
}

function describeVersions(versions: Siblings): string {
  if (versions.length === 0) return "nothing";
  return versions
    .map(
      ({ value, tag, vector }) =>
        `${formatValue(value)} (${tag.counter} by ${tag.by}${Object.keys(vector).length === 0 ? "" : `, has seen ${describeVector(vector)}`})`,
    )
    .join("  |  ");
}

function describeVector(vector: VersionVector): string {
  return Object.entries(vector)
    .map(([writer, seen]) => `${writer}:${seen}`)
    .join(" ");
}

/** Returns a replica's data, as cells for the state table and as rows for the canvas. */
function contentsOf(
  copies: Copies,
  hints: ReplicaContext["hints"],
): Pick<NodeView, "cells" | "rows"> {
  const cells = cellsOf(copies, hints);
  const rows = cells.flatMap(({ column: key = "", settled, title }): StoredRow[] => {
    const versions = copies[key]!;
    // The siblings of a lone key have room for a row each, so that they keep their own colors.
    const groups =
      cells.length === 1 && versions.length === 2 ? versions.map((one) => [one]) : [versions];
    const conflict = versions.length > 1;
    return groups.map((group) => ({
      key,
      value: formatValues(group),
      pending: !settled,
      conflict,
      title,
    }));
  });
  return { cells, rows };
}

/** Returns one cell per key. Its color comes from its version, so that different copies look different. */
function cellsOf(copies: Copies, hints: ReplicaContext["hints"]): Cell[] {
  return Object.entries(copies)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([key, versions]) => {
      const [first] = versions;
      if (first === undefined) return [];
      const values = versions.map((version) => formatValue(version.value)).join("|");
      const waiting = Object.keys(hints).filter((peer) => hints[peer]!.includes(key));
      return [
        {
          text: `${key}=${values}`,
          column: key,
          epoch: colorOf(first.tag),
          settled: waiting.length === 0,
          title: titleOf(key, describeVersions(versions), waiting),
          ...(versions.length > 1 ? { conflict: true } : {}),
        },
      ];
    });
}

function titleOf(key: string, versions: string, waiting: readonly string[]): string {
  return waiting.length === 0
    ? `${key}: ${versions}`
    : `${key}: ${versions}; not yet acknowledged by ${waiting.join(" ")}`;
}

/** Gives nearby tags different colors, even if only their writers differ. */
function colorOf(tag: Tag): number {
  return tag.counter + 3 * Number(tag.by.replace(/\D/g, ""));
}

// Clients

function lastAnswer({ last }: StoreClientContext): string | undefined {
  if (last === null) return undefined;
  const what = describeOperation(last.operation);
  if (!last.answered) return `${what}: no answer`;
  if (last.outcome === "fail") return `${what}: refused`;
  if (last.outcome === "unknown") return `${what}: outcome unknown`;
  if (last.operation.f === "write") return `${what}: done`;
  const value = last.siblings
    ? last.siblings.map(formatValue).join(" | ")
    : formatValue(last.value);
  return `${what} = ${value}`;
}

const client: StateStyle = { role: "client", tone: "plain", shape: "rounded" };

/** Returns what a client says while it waits. The key x is the place where the clients will meet. */
function describeWait(operation: Operation): string {
  if (operation.key !== "x") return `${describeOperation(operation)} …`;
  return operation.f === "read" ? "Where to?" : `Saving ${formatValue(operation.value)}…`;
}

const clientView = createRenderer<StoreClientContext>({
  body: "user",
  room: {},
  stateStyles: { starting: client, idle: client, asking: { ...client, tone: "client" } },
  logEvents,
  help,
  message,
  view(context, stateName) {
    const { op, operation, target, last, workload, queue } = context;
    const answer = lastAnswer(context);
    const caption = stateName === "asking" ? describeWait(operation!) : answer;
    return {
      tone: "client",
      ...(caption === undefined ? {} : { caption }),
      fields: [
        ...onDisk({ operations: op }),
        ...inMemory({
          asks: target,
          "last answer": last?.backwards
            ? `${answer}, older than a value that it saw earlier`
            : (answer ?? "none"),
          workload: workloadLabel({ workload }),
          waiting: queue.map(describeOperation).join(", ") || null,
        }),
      ],
    };
  },
});

export const storeClientRenderer: NodeRenderer = {
  ...clientView,
  answer({ operation, outcome, value, data }) {
    if (outcome !== "ok" || operation.key !== "x" || data?.["siblings"]) return {};
    if (operation.f === "write") return { text: `Saved ${formatValue(operation.value)}` };
    return value === null ? {} : { text: `Meet at ${formatValue(value)}!` };
  },
};

export const storeLegend: readonly LegendEntry[] = [
  ...createLegend([{ idle, leading, refusing }], {}),
  { label: "Read, Write", tone: "client", glyph: "diamond" },
  { label: "Query", tone: "candidate", glyph: "ring" },
  { label: "Store, Replicate", tone: "leader", glyph: "square" },
  { label: "reply, Ack", tone: "follower", glyph: "circle" },
  { label: "refusal", tone: "client", glyph: "cross" },
];
