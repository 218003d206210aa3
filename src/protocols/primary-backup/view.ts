/** How servers, their operator and their messages show: logs as cells in the colour of the epoch in which a write was accepted. */
import type { Message } from "../../kernel/behavior.ts";
import { printValue } from "../../kernel/operation.ts";
import type { Badge, Cell, Field, MessageView, NodeView, Presenter } from "../../sdk/view/view.ts";
import { plural } from "../../text/plural.ts";
import { clientPresenter } from "../client-view.ts";
import type { ClientRequest } from "../client.ts";
import { inMemory, legendOf, messageView, onDisk, presenterOf } from "../look.ts";
import type { MessageLooks, ModeLook } from "../look.ts";
import { help, operatorHelp } from "./en/help.ts";
import type { Entry, Epoch, ReplicationMessage } from "./messages.ts";
import { notes } from "./en/notes.ts";
import type { OperatorContext } from "./operator.ts";
import { backupsWaitedFor, isPrimary, safeLength } from "./state.ts";
import type { ServerContext, ServerDisk } from "./state.ts";
import { OPERATOR, SERVER } from "./world.ts";

// ── Messages ──────────────────────────────────────────────────────────────────────────────────────────────────

const messages: MessageLooks<ReplicationMessage> = {
  Update: {
    glyph: "square",
    tone: "leader",
    label: ({ previous, epoch, entries }) =>
      previous === 0 && entries.length !== 1
        ? `epoch ${epoch}: the whole log`
        : entries.length === 1
          ? `Update: ${printValue(entries[0]!.value)}`
          : plural(entries.length, "Update, {n} write", "Update, {n} writes"),
    means: "Update",
  },
  UpdateAck: {
    glyph: "circle",
    tone: "follower",
    label: ({ length }) => (length < 0 ? "needs the whole log" : `has ${length}`),
    means: "has so many",
  },
  Refused: {
    glyph: "cross",
    tone: "follower",
    label: ({ epoch }) => `refused: epoch ${epoch} has begun`,
    means: "refused",
  },
  Seal: {
    glyph: "ring",
    tone: "candidate",
    label: ({ epoch }) => `Seal, epoch ${epoch}`,
    means: "Seal",
  },
  Sealed: { glyph: "ring", tone: "follower", label: ({ length }) => `promised; has ${length}` },
  Promote: {
    glyph: "star",
    tone: "leader",
    label: ({ epoch, primary }) => `epoch ${epoch}: ${primary} is primary`,
    means: "Promote",
  },
  Ping: { glyph: "bar", tone: "plain", label: "Ping", means: "Ping, Pong" },
  Pong: { glyph: "bar", tone: "plain", label: "Pong" },
};

const look = messageView(messages);

function viewMessage(message: Message): MessageView {
  const { type, operation } = message as ClientRequest;
  const manual = type === "ClientRequest" && operation.f === "failover";
  return { ...look(message), ...(manual ? { glyph: "triangle" } : {}) };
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
    const place = first + i + 1;
    const what = `${key} = ${printValue(value)}`;
    return {
      text: printValue(value),
      column: String(place),
      epoch,
      settled: place <= safe,
      title: `${place}: ${what}, for ${client}, accepted in epoch ${epoch}`,
    };
  });
}

const primary = { role: "primary", tone: "leader", shape: "hexagon", crown: true } as const;
const backup = { role: "backup", tone: "follower", shape: "circle" } as const;

const serverModes = {
  starting: backup,
  primary: { ...primary, means: "primary" },
  "primary.serving": primary,
  "primary.waiting": { ...primary, ring: "fallback" },
  backup: { ...backup, means: "backup" },
  "backup.following": backup,
  "backup.behind": backup,
  "backup.sealed": {
    role: "promised",
    tone: "candidate",
    shape: "dashed",
    means: "promised, knows no primary",
  },
} satisfies Record<string, ModeLook>;

function durableFields({ epoch = 1, primary: leader = null, synced = 1, log = [] }: ServerDisk) {
  return onDisk({
    epoch,
    primary: leader ?? "not known",
    synced: `epoch ${synced}`,
    log: plural(log.length, "{n} write", "{n} writes"),
  });
}

function serverCaption(server: ServerContext, mode: string): Pick<NodeView, "caption"> {
  switch (mode) {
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

const serverPresenter = presenterOf<ServerContext, ServerDisk>({
  modes: serverModes,
  notes,
  help,
  message: viewMessage,
  view: (server, mode) => ({
    ...serverCaption(server, mode),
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

const operatorModes = {
  starting: busy,
  watching: { ...busy, tone: "plain", ring: "suspicion", means: "operator" },
  alarmed: { ...busy, tone: "traitor" },
  sealing: busy,
  promoting: { ...busy, ring: "suspicion" },
} satisfies Record<string, ModeLook>;

function operatorCaption(
  { primary, sealed, servers, epoch }: OperatorContext,
  mode: string,
): string {
  switch (mode) {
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

const operatorPresenter = presenterOf<OperatorContext, OperatorContext>({
  modes: operatorModes,
  notes,
  help: operatorHelp,
  message: viewMessage,
  view(operator, mode) {
    const { badge, fields } = operatorHoldings(operator);
    const promised = Object.entries(operator.sealed).map(
      ([id, { synced, length }]) => `${id}: ${length}, epoch ${synced}`,
    );
    return {
      ...(mode === "alarmed" ? { tone: busy.tone } : {}),
      badge,
      caption: operatorCaption(operator, mode),
      fields: [
        ...fields,
        ...inMemory({
          promised: promised.join("; ") || "nobody",
          callers: operator.callers.map(({ client }) => client).join(" ") || "nobody",
        }),
      ],
    };
  },
  down: operatorHoldings,
});

export const replicationPresenters: Readonly<Record<string, Presenter>> = {
  [SERVER]: serverPresenter,
  [OPERATOR]: operatorPresenter,
  client: clientPresenter(viewMessage),
};

export const replicationLegend = legendOf([serverModes, operatorModes], {
  ...messages,
  ClientRequest: { glyph: "diamond", tone: "client", label: "", means: "read, write" },
  Failover: { glyph: "triangle", tone: "client", label: "", means: "call for a failover" },
});
