/** How servers, their disk and their messages show. An epoch has a colour: a badge, a block, a line of a primary’s own notes. */
import {
  clientRenderer,
  formatSeconds,
  formatValue,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  type Badge,
  type Cell,
  type Field,
  type MessageStyles,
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
    label: ({ epoch }) => `your vote for e${epoch}?`,
    legend: "your vote?",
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
  Claimed: { glyph: "star", tone: "plain", label: ({ epoch }) => `e${epoch} counts` },
  Write: {
    glyph: "square",
    tone: "leader",
    label: ({ epoch, block, value }) => `e${epoch}, block ${block + 1}: ${formatValue(value)}`,
    legend: "write a block",
  },
  Written: { glyph: "circle", tone: "plain", label: "written" },
  Read: { glyph: "ring", tone: "leader", label: ({ epoch, key }) => `e${epoch}, read ${key}` },
  Value: { glyph: "circle", tone: "plain", label: ({ value }) => formatValue(value) },
  Fenced: {
    glyph: "cross",
    tone: "traitor",
    label: ({ highest }) => `refused: e${highest} has begun`,
    legend: "refused by the disk",
  },
};

const viewMessage = createMessageRenderer(messages);

// ── Epochs and blocks ─────────────────────────────────────────────────────────────────────────────────────────

/** How many blocks are shown. */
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
      title: conflict ? `${what}, over something else` : what,
      ...(conflict ? { conflict: true } : {}),
    };
  });
}

// ── Servers ───────────────────────────────────────────────────────────────────────────────────────────────────

const primary = { role: "primary", tone: "leader", shape: "hexagon", isLeader: true } as const;

const standby = { role: "standby", tone: "follower", shape: "circle", ring: "silence" } as const;

const serverStyles = {
  primary: { ...primary, legend: "believes to be primary" },
  "primary.serving": primary,
  "primary.waiting": primary,
  starting: standby,
  standby: { ...standby, legend: "standby" },
  asking: {
    role: "asking",
    tone: "candidate",
    shape: "dashed",
    ring: "voteTimeout",
    legend: "asks for votes",
  },
  claiming: {
    role: "claiming",
    tone: "candidate",
    shape: "diamond",
    ring: "voteTimeout",
    legend: "claims the disk",
  },
} satisfies Record<string, StateStyle>;

function durableFields({ epoch = 1, voted = 1 }: Partial<ServerContext>): Field[] {
  return onDisk({ epoch, voted: `epoch ${voted}` });
}

/** What is particular to a server in this mode. */
function stateDetails(server: ServerContext, stateName: string): Partial<NodeView> {
  const { leader, heard, candidacy, votes, peers, blocks, pending } = server;
  switch (stateName) {
    case "asking":
      return {
        badge: epochBadge(candidacy),
        caption: `${votes.length} of ${peers.length + 1} votes`,
      };
    case "claiming":
      return { badge: epochBadge(candidacy), caption: "claims the disk" };
    case "standby":
      if (leader === null) return { caption: "hears nobody" };
      return {
        caption:
          heard === null
            ? `waits for ${leader}`
            : `last heard ${leader} at ${formatSeconds(heard)}`,
      };
    default: {
      const pendingCount = pending.length;
      return {
        ...(pendingCount > 0
          ? { caption: `${plural(pendingCount, "{n} request", "{n} requests")} at the disk` }
          : {}),
        cells: cellsOf(blocks, SHOWN / 2, {
          pending: pending.map(({ client, op }) => `${client} ${op}`),
        }),
      };
    }
  }
}

const serverRenderer = createRenderer<ServerContext, ServerContext>({
  body: "server",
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
        leader: server.leader ?? "not known",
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

const storage = { role: "storage", tone: "plain", shape: "square", ring: "access" } as const;

const diskStyles = {
  idle: { ...storage, legend: "disk" },
  busy: { ...storage, tone: "client" },
} satisfies Record<string, StateStyle>;

/** What it holds, up or down. */
function holdingsOf({ highest = 0, blocks = [], overwritten = [] }: Partial<DiskContext>) {
  return {
    cells: cellsOf(blocks, SHOWN, { overwritten }),
    fields: onDisk({
      "highest epoch": highest,
      blocks: blocks.length,
      "written over": overwritten.map((block) => block + 1).join(" ") || "none",
    }),
  };
}

const diskRenderer = createRenderer<DiskContext, DiskContext>({
  body: "database",
  stateStyles: diskStyles,
  logEvents,
  help: diskHelp,
  message: viewMessage,
  view(disk) {
    const { highest, rules, queue } = disk;
    const { cells, fields } = holdingsOf(disk);
    return {
      tone: "plain",
      ...(highest > 0 ? { badge: epochBadge(highest) } : {}),
      caption: rules[FENCING] === false ? "obeys everybody" : `from epoch ${highest} on`,
      cells,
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
  client: clientRenderer(viewMessage),
};

export const failoverLegend = createLegend([serverStyles, diskStyles], {
  ...messages,
  ClientRequest: { glyph: "diamond", tone: "client", label: "", legend: "client" },
});
