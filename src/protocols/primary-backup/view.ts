/** How servers, their operator and their messages show: logs as cells in the colour of the epoch in which a write was accepted. */
import {
  clientRenderer,
  formatValue,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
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
      previous === 0 && entries.length !== 1
        ? `epoch ${epoch}: the whole log`
        : entries.length === 1
          ? `Update: ${formatValue(entries[0]!.value)}`
          : plural(entries.length, "Update, {n} write", "Update, {n} writes"),
    legend: "Update",
  },
  UpdateAck: {
    glyph: "circle",
    tone: "follower",
    label: ({ length }) => (length < 0 ? "needs the whole log" : `has ${length}`),
    legend: "has so many",
  },
  Refused: {
    glyph: "cross",
    tone: "follower",
    label: ({ epoch }) => `refused: epoch ${epoch} has begun`,
    legend: "refused",
  },
  Seal: {
    glyph: "ring",
    tone: "candidate",
    label: ({ epoch }) => `Seal, epoch ${epoch}`,
    legend: "Seal",
  },
  Sealed: { glyph: "ring", tone: "follower", label: ({ length }) => `promised; has ${length}` },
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
  return { ...style(message), ...(manual ? { glyph: "triangle" } : {}) };
}

// ── Servers ───────────────────────────────────────────────────────────────────────────────────────────────────

/** How many entries of a log are shown. */
const SHOWN = 10;

function epochBadge(epoch: Epoch): Badge {
  return { text: `e${epoch}`, epoch, title: `epoch ${epoch}` };
}

/** @param safe how many entries enough backups hold. */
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
    role: "promised",
    tone: "candidate",
    shape: "dashed",
    legend: "promised, knows no primary",
  },
} satisfies Record<string, StateStyle>;

function durableFields({ epoch = 1, primary: leader = null, synced = 1, log = [] }: ServerDisk) {
  return onDisk({
    epoch,
    primary: leader ?? "not known",
    synced: `epoch ${synced}`,
    log: plural(log.length, "{n} write", "{n} writes"),
  });
}

function serverCaption(server: ServerContext, stateName: string): Pick<NodeView, "caption"> {
  switch (stateName) {
    case "primary.serving":
      return server.alone ? { caption: "answers alone" } : {};
    case "primary.waiting": {
      const clients = [...new Set(server.waiting.map(({ client }) => client))].join(" ");
      return {
        caption: `${clients} waits for ${plural(backupsWaitedFor(server), "{n} backup", "{n} backups")}`,
      };
    }
    case "backup.behind":
      return { caption: `waits for the log of ${server.primary ?? ""}` };
    case "backup.sealed":
      return { caption: `epoch ${server.epoch}: who is primary?` };
    default:
      return { caption: plural(server.log.length, "{n} write", "{n} writes") };
  }
}

/** How much of a primary's log each backup has. */
function progressFields({ peers, progress }: ServerContext): Field[] {
  return peers.flatMap((peer) => {
    const acked = progress[peer]?.acked ?? -1;
    return inMemory([
      peer,
      acked < 0 ? "not known" : plural(acked, "{n} write", "{n} writes"),
      `How much of the log ${peer} has acknowledged.`,
    ]);
  });
}

const serverRenderer = createRenderer<ServerContext, ServerDisk>({
  body: "database",
  stateStyles: serverStyles,
  logEvents,
  help,
  message: viewMessage,
  view: (server, stateName) => ({
    ...serverCaption(server, stateName),
    badge: epochBadge(server.epoch),
    cells: cellsOf(server.log, isPrimary(server) ? safeLength(server) : server.log.length),
    fields: [
      ...durableFields(server),
      ...(isPrimary(server) ? progressFields(server) : []),
      ...inMemory({
        waiting: server.waiting.map(({ client, op }) => `${client}:${op}`).join("  ") || "nobody",
      }),
    ],
  }),
  down: (disk) => ({
    badge: epochBadge(disk.epoch ?? 1),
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

function operatorCaption(
  { primary, sealed, servers, epoch }: OperatorContext,
  stateName: string,
): string {
  switch (stateName) {
    case "alarmed":
      return `${primary ?? ""} is silent: fail over?`;
    case "sealing":
      return `epoch ${epoch}: ${Object.keys(sealed).length} of ${servers.length} promised`;
    case "promoting":
      return `promotes ${primary ?? ""}`;
    default:
      return `watches ${primary ?? ""}`;
  }
}

function operatorHoldings({ epoch = 1, primary: chosen = null }: Partial<OperatorContext>) {
  return {
    badge: epochBadge(epoch),
    fields: onDisk({ epoch, primary: chosen ?? "not chosen" }),
  };
}

const operatorRenderer = createRenderer<OperatorContext, OperatorContext>({
  body: "user",
  stateStyles: operatorStyles,
  logEvents,
  help: operatorHelp,
  message: viewMessage,
  view(operator, stateName) {
    const { badge, fields } = operatorHoldings(operator);
    const sealedRows = Object.entries(operator.sealed).map(
      ([id, { synced, length }]) => `${id}: ${length}, epoch ${synced}`,
    );
    return {
      ...(stateName === "alarmed" ? { tone: busy.tone } : {}),
      badge,
      caption: operatorCaption(operator, stateName),
      fields: [
        ...fields,
        ...inMemory({
          promised: sealedRows.join("; ") || "nobody",
          callers: operator.callers.map(({ client }) => client).join(" ") || "nobody",
        }),
      ],
    };
  },
  down: operatorHoldings,
});

export const replicationRenderers: Readonly<Record<string, NodeRenderer>> = {
  [SERVER]: serverRenderer,
  [OPERATOR]: operatorRenderer,
  client: clientRenderer(viewMessage),
};

export const replicationLegend = createLegend([serverStyles, operatorStyles], {
  ...messages,
  ClientRequest: { glyph: "diamond", tone: "client", label: "", legend: "read, write" },
  Failover: { glyph: "triangle", tone: "client", label: "", legend: "call for a failover" },
});
