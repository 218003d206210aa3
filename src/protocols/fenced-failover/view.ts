/** Draws the servers, the disk, and their messages. The disk shows its last blocks as photos. */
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
  type Field,
  type Message,
  type MessageStyles,
  type MessageView,
  type NodeRenderer,
  type NodeView,
  type StateStyle,
} from "#sdk";
import { FENCING, type DiskContext } from "./disk.ts";
import { diskHelp, help, logEvents } from "./text.ts";
import type { Blocks, Epoch, FailoverMessage } from "./messages.ts";
import type { ServerContext } from "./state.ts";
import { DISK, SERVER } from "./selectors.ts";

// ── Messages ──────────────────────────────────────────────────────────────────────────────────────────────────

const messages: MessageStyles<FailoverMessage> = {
  Heartbeat: {
    glyph: "bar",
    tone: "leader",
    label: ({ epoch }) => `Heartbeat e${epoch}`,
    legend: "Heartbeat",
  },
  VoteRequest: {
    glyph: "triangle",
    tone: "candidate",
    label: ({ epoch }) => `vote for e${epoch}?`,
    legend: "vote request",
  },
  Vote: {
    glyph: "circle",
    tone: "candidate",
    label: ({ epoch }) => `yes, e${epoch}`,
    legend: "yes",
  },
  NoVote: {
    glyph: "cross",
    tone: "candidate",
    label: ({ hears }) => (hears === null ? "no" : `no, I hear ${hears}`),
    legend: "no",
  },
  Claim: {
    glyph: "star",
    tone: "leader",
    label: ({ epoch }) => `Claim e${epoch}`,
    legend: "Claim",
  },
  Claimed: { glyph: "star", tone: "plain", label: ({ epoch }) => `e${epoch} accepted` },
  Write: {
    glyph: "square",
    tone: "leader",
    label: ({ epoch, block, value }) => `e${epoch}, block ${block + 1}: ${formatValue(value)}`,
    varies: ({ value }) => ({ value: formatValue(value) }),
    legend: "write a block",
  },
  Written: { glyph: "circle", tone: "plain", label: "written" },
  Read: { glyph: "ring", tone: "leader", label: ({ epoch, key }) => `e${epoch}, read ${key}` },
  Value: { glyph: "circle", tone: "plain", label: ({ value }) => formatValue(value) },
  Fenced: {
    glyph: "cross",
    tone: "traitor",
    label: ({ highest }) => `rejected: need e${highest}`,
    legend: "rejected by the disk",
  },
};

const style = createMessageRenderer(messages);

function viewMessage(message: Message): MessageView {
  const view = style(message);
  return { ...view, label: photoLabel(message) ?? view.label };
}

// ── Epochs and blocks ─────────────────────────────────────────────────────────────────────────────────────────

/** How many blocks the state table lists. */
const SHOWN = 10;

function epochBadge(epoch: Epoch): Badge {
  return { text: `e${epoch}`, epoch, title: `epoch ${epoch}` };
}

function cellsOf(
  blocks: Blocks,
  most: number,
  {
    overwritten = [],
    pending = [],
  }: { overwritten?: readonly number[]; pending?: readonly string[] },
): Cell[] {
  const first = Math.max(0, blocks.length - most);
  return blocks.slice(first).map((entry, i): Cell => {
    const block = first + i;
    const column = String(block + 1);
    if (entry === null)
      return { text: "·", column, settled: true, title: `block ${column}: empty` };
    const { epoch, writer, client, op, key, value } = entry;
    const conflict = overwritten.includes(block);
    const what = `block ${column}: ${key} = ${formatValue(value)}, by ${writer} in epoch ${epoch}`;
    return {
      text: formatValue(value),
      column,
      epoch,
      settled: !pending.includes(`${client} ${op}`),
      title: conflict ? `${what} (overwrote another write)` : what,
      ...(conflict ? { conflict: true } : {}),
    };
  });
}

// ── Servers ───────────────────────────────────────────────────────────────────────────────────────────────────

const primary = { role: "primary", tone: "leader", shape: "hexagon", isLeader: true } as const;

const standby = { role: "standby", tone: "follower", shape: "circle", ring: "silence" } as const;

const serverStyles = {
  primary: { ...primary, legend: "acting primary" },
  "primary.serving": primary,
  "primary.waiting": primary,
  starting: standby,
  standby: { ...standby, legend: "standby" },
  asking: {
    role: "asking",
    tone: "candidate",
    shape: "dashed",
    ring: "voteTimeout",
    legend: "requesting votes",
  },
  claiming: {
    role: "claiming",
    tone: "candidate",
    shape: "diamond",
    ring: "voteTimeout",
    legend: "claiming the disk",
  },
} satisfies Record<string, StateStyle>;

function durableFields({ epoch = 1, voted = 1 }: Partial<ServerContext>): Field[] {
  return onDisk({ epoch, voted: `epoch ${voted}` });
}

/** Returns the parts of a server's view that depend on its state. */
function stateDetails(server: ServerContext, stateName: string): Partial<NodeView> {
  const { leader, heard, candidacy, votes, peers, blocks, pending } = server;
  switch (stateName) {
    case "asking":
      return {
        badge: epochBadge(candidacy),
        caption: `${votes.length} of ${peers.length + 1} votes`,
      };
    case "claiming":
      return { badge: epochBadge(candidacy), caption: "claiming the disk" };
    case "standby":
      if (leader === null) return { caption: "no heartbeat" };
      return { caption: heard === null ? `waiting for ${leader}` : `last heard from ${leader}` };
    default: {
      return {
        caption:
          pending.length > 0
            ? `${plural(pending.length, "{n} request", "{n} requests")} pending`
            : "serving clients",
        cells: cellsOf(blocks, SHOWN / 2, {
          pending: pending.map(({ client, op }) => `${client} ${op}`),
        }),
      };
    }
  }
}

const serverRenderer = createRenderer<ServerContext, ServerContext>({
  body: "server",
  room: { role: true },
  stateStyles: serverStyles,
  logEvents,
  help,
  message: viewMessage,
  view: (server, stateName) => ({
    badge: epochBadge(server.epoch),
    ...stateDetails(server, stateName),
    fields: [
      ...durableFields(server),
      ...inMemory({
        leader: server.leader ?? "unknown",
        blocks: server.blocks.length,
        pending: server.pending.map(({ client, op }) => `${client}:${op}`).join("  ") || "none",
      }),
    ],
  }),
  down: (disk) => ({
    badge: epochBadge(disk.epoch ?? 1),
    fields: durableFields(disk),
  }),
});

// ── The disk ──────────────────────────────────────────────────────────────────────────────────────────────────

/** How many blocks fit in the disk's body. */
const PHOTOS = 3;

const storage = { role: "storage", tone: "plain", shape: "square", ring: "access" } as const;

const diskStyles = {
  idle: { ...storage, legend: "disk" },
  busy: { ...storage, tone: "client" },
} satisfies Record<string, StateStyle>;

/** Returns the disk's contents, which survive a crash. */
function holdingsOf({ highest = 0, blocks = [], overwritten = [] }: Partial<DiskContext>) {
  return {
    photos: blocks.slice(-PHOTOS).flatMap((entry) => (entry === null ? [] : photoOf(entry))),
    cells: cellsOf(blocks, SHOWN, { overwritten }),
    fields: onDisk({
      "highest epoch": highest,
      blocks: blocks.length,
      overwritten: overwritten.map((block) => block + 1).join(" ") || "none",
    }),
  };
}

const diskRenderer = createRenderer<DiskContext, DiskContext>({
  body: "database",
  room: { photos: PHOTOS },
  stateStyles: diskStyles,
  logEvents,
  help: diskHelp,
  message: viewMessage,
  view(disk) {
    const { highest, rules, queue } = disk;
    const { cells, photos, fields } = holdingsOf(disk);
    return {
      tone: "plain",
      ...(highest > 0 && rules[FENCING] !== false ? { badge: epochBadge(highest) } : {}),
      caption: rules[FENCING] === false ? "accepts any write" : `has seen e${highest}`,
      cells,
      photos,
      severity: rules[FENCING] === false ? "warning" : "plain",
      fields: [
        ...fields,
        ...inMemory({
          queue: queue.map(({ from, request }) => `${from} ${request.type}`).join(", ") || "empty",
        }),
      ],
    };
  },
  down: (disk) => ({
    badge: epochBadge(disk.highest ?? 0),
    ...holdingsOf(disk),
  }),
});

export const failoverRenderers: Readonly<Record<string, NodeRenderer>> = {
  [SERVER]: serverRenderer,
  [DISK]: diskRenderer,
  client: photoClientRenderer(viewMessage),
};

export const failoverLegend = createLegend([serverStyles, diskStyles], {
  ...messages,
  ClientRequest: { glyph: "diamond", tone: "client", label: "", legend: "client" },
});
