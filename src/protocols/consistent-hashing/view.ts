/** How nodes, the membership service, clients and what goes between them show. */
import {
  clientStyle,
  describeOperation,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  type Cell,
  type MessageStyles,
  type NodeRenderer,
  type StateStyle,
} from "#sdk";
import type { ClientContext } from "./client.ts";
import { help, logEvents } from "./text.ts";
import { MEMBERSHIP, type MembershipContext } from "./membership.ts";
import type { Change, HashingMessage, Stored } from "./messages.ts";
import { awaitedFrom, NODE, type NodeContext } from "./node-state.ts";
import { PLACEMENT_NAMES, tableOf } from "./placement.ts";

// ── Messages ──────────────────────────────────────────────────────────────────────────────────────────────────

const request = { glyph: "diamond", tone: "client" } as const;
const success = { glyph: "circle", tone: "client" } as const;
const redirection = { glyph: "cross", tone: "candidate" } as const;
const report = { glyph: "ring", tone: "follower" } as const;

const messages: MessageStyles<HashingMessage> = {
  Get: { ...request, label: ({ key }) => `Get ${key}`, legend: "Get, Put" },
  Put: { ...request, label: ({ key }) => `Put ${key}` },
  Join: { ...request, label: ({ node }) => `Join ${node}` },
  Leave: { ...request, label: ({ node }) => `Leave ${node}` },
  Hit: { ...success, label: "Hit", legend: "Hit, Done" },
  Done: { ...success, label: "Done" },
  Agreed: { ...success, label: "Agreed" },
  Miss: { glyph: "cross", tone: "traitor", label: "Miss", legend: "Miss" },
  Moving: { ...redirection, label: "Moving", legend: "Moving, Moved" },
  Moved: { ...redirection, label: "Moved" },
  Busy: { ...redirection, label: "Busy" },
  Refused: { ...redirection, label: "Refused" },
  Transfer: {
    glyph: "square",
    tone: "candidate",
    label: ({ keys }) => `Transfer ${keys.length}`,
    legend: "Transfer of keys",
  },
  Fetch: { glyph: "bar", tone: "candidate", label: "Fetch" },
  Received: { ...report, label: "Received", legend: "Received, Settled" },
  Settled: { ...report, label: "Settled" },
  CanLeave: { ...report, label: "CanLeave" },
  CanYouLeave: { glyph: "triangle", tone: "leader", label: "can you leave?" },
  NewView: {
    glyph: "triangle",
    tone: "leader",
    label: ({ change }) => `NewView ${change.now.epoch}`,
    legend: "NewView",
  },
};

const message = createMessageRenderer(messages);

// ── Keys ──────────────────────────────────────────────────────────────────────────────────────────────────────

/** `k12` is book 12. */
function numberOf(key: string): number {
  return Number(key.slice(1));
}

function inOrder(keys: Readonly<Record<string, Stored>>): readonly Stored[] {
  return Object.values(keys).toSorted((a, b) => numberOf(a.key) - numberOf(b.key));
}

/** The colour of a node: its keys bear it wherever they go. */
export function colorOf(node: string): number {
  return Number(node.slice(1));
}

function cellOf(
  { key, value, version, first }: Stored,
  settled: boolean,
  misplaced: boolean,
): Cell {
  return {
    text: key.slice(1),
    epoch: colorOf(first),
    settled,
    ...(misplaced ? { conflict: true } : {}),
    title: settled
      ? `${key} = ${value}, version ${version}; it began at ${first}`
      : `${key} = ${value}, version ${version}; it is sent and not known to be there`,
  };
}

const keysField = (stored: readonly Stored[]) =>
  onDisk({ keys: listed(stored.map(({ key }) => key)) });

function listed(keys: readonly string[]): string {
  return keys.length === 0 ? "none" : `${keys.length}: ${keys.join(" ")}`;
}

// ── Views ─────────────────────────────────────────────────────────────────────────────────────────────────────

const viewFields = ({ now }: Change) =>
  onDisk({
    view: now.epoch,
    members: now.members.join(" "),
    placement: PLACEMENT_NAMES[now.placement],
  });

const epochBadge = ({ now }: Change) => ({
  text: String(now.epoch),
  title: `view ${now.epoch}`,
});

/** A node that is down still has its view on disk. */
const down = ({ change }: { readonly change?: Change }) => ({
  fields: change ? viewFields(change) : [],
});

// ── Nodes ─────────────────────────────────────────────────────────────────────────────────────────────────────

const nodeStyles = {
  settled: { role: "node", tone: "follower", shape: "circle", legend: "node, settled" },
  moving: {
    role: "moving",
    tone: "candidate",
    shape: "circle",
    ring: "resendInterval",
    legend: "node whose keys move",
  },
  spare: { role: "spare", tone: "plain", shape: "dashed", legend: "spare node" },
} satisfies Record<string, StateStyle>;

const nodeRenderer = createRenderer<NodeContext, NodeContext>({
  body: "database",
  stateStyles: nodeStyles,
  logEvents,
  help,
  message,
  view(node, stateName) {
    const { keys, sending, awaiting, change, config, id } = node;
    const stored = inOrder(keys);
    const table = tableOf(change.now, config.keys);
    const away = new Set(Object.values(sending).flat());
    const parcels = Object.entries(sending).map(([to, names]) => `${names.join(" ")} → ${to}`);
    return {
      badge: epochBadge(change),
      ...(stateName === "spare"
        ? {}
        : { caption: captionOf(stored.length, away.size, awaiting.length) }),
      cells: stored.map((entry) => {
        const here = !away.has(entry.key);
        return cellOf(entry, here, here && table[entry.key] !== id);
      }),
      fields: [
        ...keysField(stored),
        ...onDisk({
          leaving: parcels.join("; ") || "none",
          "waits for": awaiting.join(", ") || "nobody",
          "still to come": listed(
            Object.keys(table).filter((key) => awaitedFrom(node, key) !== null),
          ),
        }),
        ...viewFields(change),
      ],
    };
  },
  down(disk) {
    const stored = inOrder(disk.keys ?? {});
    return {
      cells: stored.map((entry) => cellOf(entry, true, false)),
      fields: [...keysField(stored), ...down(disk).fields],
    };
  },
});

function captionOf(count: number, leaving: number, awaited: number): string {
  if (awaited > 0) return plural(count, "{n} key, waits for more", "{n} keys, waits for more");
  if (leaving > 0)
    return plural(count, `{n} key, ${leaving} leaving`, `{n} keys, ${leaving} leaving`);
  return plural(count, "{n} key", "{n} keys");
}

// ── The membership service ────────────────────────────────────────────────────────────────────────────────────

const service: StateStyle = {
  role: "members",
  tone: "leader",
  shape: "hexagon",
  legend: "membership service",
};
const { legend: _, ...unnamed } = service;

const serviceStyles = {
  settled: service,
  asking: service,
  changing: { ...unnamed, tone: "candidate", ring: "announceInterval" },
} satisfies Record<string, StateStyle>;

const membershipRenderer = createRenderer<MembershipContext, MembershipContext>({
  body: "server",
  stateStyles: serviceStyles,
  logEvents,
  help,
  message,
  view({ change, unsettled }, stateName) {
    const { members, placement } = change.now;
    const placed = PLACEMENT_NAMES[placement];
    return {
      badge: epochBadge(change),
      caption:
        stateName === "changing"
          ? plural(unsettled.length, "waits for {n} node", "waits for {n} nodes")
          : plural(members.length, `{n} node, ${placed}`, `{n} nodes, ${placed}`),
      fields: [
        ...viewFields(change),
        ...onDisk({ "not settled": unsettled.join(", ") || "nobody" }),
      ],
    };
  },
  down,
});

// ── Clients ───────────────────────────────────────────────────────────────────────────────────────────────────

const clientRenderer = createRenderer<ClientContext, ClientContext>({
  body: "user",
  stateStyles: { idle: { ...clientStyle, tone: "plain" }, busy: clientStyle },
  logEvents,
  help,
  message,
  view({ op, operation, last, queue, change }, stateName) {
    const busy = stateName !== "idle" && operation !== null;
    const caption = busy ? `${describeOperation(operation)} …` : outcomeOf(last);
    return {
      tone: clientStyle.tone,
      badge: epochBadge(change),
      ...(caption === undefined ? {} : { caption }),
      fields: [
        ...onDisk({ operations: op }),
        ...(queue.length > 0 ? inMemory({ waiting: queue.map(describeOperation).join(", ") }) : []),
        ...viewFields(change),
      ],
    };
  },
  down,
});

function outcomeOf(last: ClientContext["last"]): string | undefined {
  if (last === null) return undefined;
  const request = describeOperation(last.operation);
  if (last.outcome !== "ok") return `${request} ${last.value === null ? "no answer" : "refused"}`;
  if (last.operation.f !== "read") return `${request} done`;
  return last.value === null ? `${request}: no such key` : `${request} = ${last.value}`;
}

export const hashingRenderers: Readonly<Record<string, NodeRenderer>> = {
  [NODE]: nodeRenderer,
  [MEMBERSHIP]: membershipRenderer,
  client: clientRenderer,
};

export const hashingLegend = createLegend(
  [nodeStyles, serviceStyles, { clientLook: clientStyle }],
  messages,
);
