/** Draws the servers, the operator, and their messages. Each server shows the end of its log as photos. */
import {
  formatValue,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  photoClientRenderer,
  photoLabel,
  photoOf,
  plural,
  createRenderer,
  type Badge,
  type Cell,
  type ClientRequest,
  type Field,
  type Message,
  type MessageStyles,
  type MessageView,
  type NodeRenderer,
  type NodeView,
  type StateStyle,
} from "#sdk";
import { help, logEvents, operatorHelp } from "./text.ts";
import type { Entry, Epoch, ReplicationMessage } from "./messages.ts";
import type { OperatorContext } from "./operator.ts";
import {
  backupsWaitedFor,
  isPrimary,
  safeLength,
  type ServerContext,
  type ServerDisk,
} from "./state.ts";
import { OPERATOR, SERVER } from "./selectors.ts";

// ── Messages ──────────────────────────────────────────────────────────────────────────────────────────────────

const messages: MessageStyles<ReplicationMessage> = {
  Update: {
    glyph: "square",
    tone: "leader",
    label: ({ previous, epoch, entries }) =>
      previous === 0 && (entries.length !== 1 || epoch > 1)
        ? `epoch ${epoch}: full log`
        : entries.length === 1
          ? `Update: ${formatValue(entries[0]!.value)}`
          : plural(entries.length, "Update, {n} write", "Update, {n} writes"),
    varies: ({ entries }) =>
      entries.length === 1 ? { value: formatValue(entries[0]!.value) } : {},
    legend: "Update",
  },
  UpdateAck: {
    glyph: "circle",
    tone: "follower",
    label: ({ length }) =>
      length < 0 ? "needs full log" : plural(length, "has {n} write", "has {n} writes"),
    legend: "acknowledgment",
  },
  Refused: {
    glyph: "cross",
    tone: "follower",
    label: ({ epoch }) => `refused: now in epoch ${epoch}`,
    legend: "refused",
  },
  Seal: {
    glyph: "ring",
    tone: "candidate",
    label: ({ epoch }) => `Seal, epoch ${epoch}`,
    legend: "Seal",
  },
  Sealed: { glyph: "ring", tone: "follower", label: ({ length }) => `sealed, has ${length}` },
  Promote: {
    glyph: "star",
    tone: "leader",
    label: ({ epoch, primary }) => `epoch ${epoch}: ${primary} is primary`,
    legend: "Promote",
  },
  Ping: { glyph: "bar", tone: "plain", label: "Ping", legend: "Ping, Pong" },
  Pong: { glyph: "bar", tone: "plain", label: "Pong" },
};

const style = createMessageRenderer(messages);

function viewMessage(message: Message): MessageView {
  const { type, operation } = message as ClientRequest;
  const manual = type === "ClientRequest" && operation.f === "failover";
  const view = style(message);
  return {
    ...view,
    label: photoLabel(message) ?? view.label,
    ...(manual ? { glyph: "triangle" } : {}),
  };
}

// ── Servers ───────────────────────────────────────────────────────────────────────────────────────────────────

/** How many log entries the state table lists. */
const SHOWN = 10;

function epochBadge(epoch: Epoch): Badge {
  return { text: `e${epoch}`, epoch, title: `epoch ${epoch}` };
}

/** Returns a log's cells. Enough backups hold the first `safe` entries. */
function cellsOf(log: readonly Entry[], safe: number): Cell[] {
  const first = Math.max(0, log.length - SHOWN);
  return log.slice(first).map(({ epoch, client, key, value }, i): Cell => {
    const position = first + i + 1;
    const what = `${key} = ${formatValue(value)}`;
    return {
      text: formatValue(value),
      column: String(position),
      epoch,
      settled: position <= safe,
      title: `${position}: ${what}, for ${client}, accepted in epoch ${epoch}`,
    };
  });
}

/** How many log entries fit in a server's body. */
const PHOTOS = 2;

/** Returns the end of a log. Entries after the first `safe` are still waiting for backups. */
function photosOf(log: readonly Entry[], safe: number) {
  const first = Math.max(0, log.length - PHOTOS);
  return log.slice(first).map((entry, i) => ({
    ...photoOf(entry),
    pending: first + i >= safe,
  }));
}

const primary = { role: "primary", tone: "leader", shape: "hexagon", isLeader: true } as const;
const backup = { role: "backup", tone: "follower", shape: "circle" } as const;

const serverStyles = {
  starting: backup,
  primary: { ...primary, legend: "primary" },
  "primary.serving": primary,
  "primary.waiting": { ...primary, ring: "fallback" },
  backup: { ...backup, legend: "backup" },
  "backup.following": backup,
  "backup.behind": backup,
  "backup.sealed": {
    role: "sealed",
    tone: "candidate",
    shape: "dashed",
    legend: "sealed, waiting for a primary",
  },
} satisfies Record<string, StateStyle>;

function durableFields({ epoch = 1, primary: leader = null, synced = 1, log = [] }: ServerDisk) {
  return onDisk({
    epoch,
    primary: leader ?? "unknown",
    synced: `epoch ${synced}`,
    log: plural(log.length, "{n} write", "{n} writes"),
  });
}

function serverCaption(
  server: ServerContext,
  stateName: string,
): Pick<NodeView, "caption" | "severity"> {
  const writes = (count: number) => plural(count, "{n} write", "{n} writes");
  switch (stateName) {
    case "primary.serving":
      return server.alone
        ? { caption: "continuing alone", severity: "warning" }
        : { caption: `primary, ${writes(server.log.length)}` };
    case "primary.waiting":
      return {
        caption: `needs ${plural(backupsWaitedFor(server), "{n} backup", "{n} backups")}`,
        severity: "warning",
      };
    case "backup.behind":
      return { caption: `syncing with ${server.primary ?? ""}` };
    case "backup.sealed":
      return { caption: `waiting, ${writes(server.log.length)}` };
    default:
      return server.dropped > 0
        ? { caption: `erased ${writes(server.dropped)}`, severity: "warning" }
        : { caption: `backup, ${writes(server.log.length)}` };
  }
}

/** Returns the inspector rows that show each backup's progress. */
function progressFields({ peers, progress }: ServerContext): Field[] {
  return peers.flatMap((peer) => {
    const acked = progress[peer]?.acked ?? -1;
    return inMemory([
      peer,
      acked < 0 ? "unknown" : plural(acked, "{n} write", "{n} writes"),
      `How much of the log ${peer} has acknowledged.`,
    ]);
  });
}

const serverRenderer = createRenderer<ServerContext, ServerDisk>({
  body: "database",
  room: { photos: PHOTOS },
  stateStyles: serverStyles,
  logEvents,
  help,
  message: viewMessage,
  view: (server, stateName) => ({
    ...serverCaption(server, stateName),
    badge: epochBadge(server.epoch),
    photos: photosOf(
      server.log,
      server.waiting.length > 0 ? safeLength(server) : server.log.length,
    ),
    cells: cellsOf(server.log, isPrimary(server) ? safeLength(server) : server.log.length),
    fields: [
      ...durableFields(server),
      ...(isPrimary(server) ? progressFields(server) : []),
      ...inMemory({
        waiting: server.waiting.map(({ client, op }) => `${client}:${op}`).join("  ") || "none",
      }),
    ],
  }),
  down: (disk) => ({
    badge: epochBadge(disk.epoch ?? 1),
    photos: photosOf(disk.log ?? [], Infinity),
    cells: cellsOf(disk.log ?? [], disk.log?.length ?? 0),
    fields: durableFields(disk),
  }),
});

// ── The operator ──────────────────────────────────────────────────────────────────────────────────────────────

const busy = { role: "operator", tone: "candidate", shape: "square" } as const;

const operatorStyles = {
  starting: busy,
  watching: { ...busy, tone: "plain", ring: "suspicion", legend: "operator" },
  alarmed: { ...busy, tone: "traitor" },
  sealing: busy,
  promoting: { ...busy, ring: "suspicion" },
} satisfies Record<string, StateStyle>;

function operatorCaption({ primary, sealed }: OperatorContext, stateName: string): string {
  switch (stateName) {
    case "alarmed":
      return `${primary ?? ""} timed out`;
    case "sealing":
      return Object.keys(sealed).length === 0
        ? "starting a failover"
        : `${Object.keys(sealed).length} replied`;
    case "promoting":
      return `promoting ${primary ?? ""}`;
    default:
      return `watching ${primary ?? ""}`;
  }
}

function operatorHoldings({ epoch = 1, primary: chosen = null }: Partial<OperatorContext>) {
  return {
    badge: epochBadge(epoch),
    rows: [
      chosen === null
        ? { value: "none", text: "choosing", pending: true }
        : { value: chosen, text: `${chosen} leads` },
    ],
    fields: onDisk({ epoch, primary: chosen ?? "not chosen" }),
  };
}

const operatorRenderer = createRenderer<OperatorContext, OperatorContext>({
  body: "server",
  room: { rows: 1 },
  stateStyles: operatorStyles,
  logEvents,
  help: operatorHelp,
  message: viewMessage,
  view(operator, stateName) {
    const { badge, rows, fields } = operatorHoldings(operator);
    const sealedRows = Object.entries(operator.sealed).map(
      ([id, { synced, length }]) => `${id}: ${length}, epoch ${synced}`,
    );
    return {
      // The status line says what the operator is doing, so its color never changes.
      tone: "plain",
      badge,
      rows,
      caption: operatorCaption(operator, stateName),
      fields: [
        ...fields,
        ...inMemory({
          sealed: sealedRows.join("; ") || "none",
          requests: operator.callers.map(({ client }) => client).join(" ") || "none",
        }),
      ],
    };
  },
  down: operatorHoldings,
});

export const replicationRenderers: Readonly<Record<string, NodeRenderer>> = {
  [SERVER]: serverRenderer,
  [OPERATOR]: operatorRenderer,
  client: photoClientRenderer(viewMessage),
};

export const replicationLegend = createLegend([serverStyles, operatorStyles], {
  ...messages,
  ClientRequest: { glyph: "diamond", tone: "client", label: "", legend: "read, write" },
  Failover: { glyph: "triangle", tone: "client", label: "", legend: "failover request" },
});
