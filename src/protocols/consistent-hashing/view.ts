/** How the storage nodes, the membership service, the clients, and their messages look. */
import {
  clientStyle,
  describeOperation,
  formatValue,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  type Cell,
  type MessageStyles,
  type NodeRenderer,
  type Operation,
  type StateStyle,
} from "#sdk";
import type { ClientContext } from "./client.ts";
import { help, logEvents } from "./text.ts";
import { MEMBERSHIP, type MembershipContext } from "./membership.ts";
import type { Change, HashingMessage, Stored } from "./messages.ts";
import { awaitedFrom, NODE, type NodeContext } from "./state.ts";
import { PLACEMENT_NAMES, tableOf } from "./placement.ts";
import { FOODS, STYLES } from "./values.ts";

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
  Hit: { ...success, label: ({ value }) => value, legend: "Hit, Done" },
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
    legend: "Transfer",
  },
  Fetch: { glyph: "bar", tone: "candidate", label: "Fetch" },
  Received: { ...report, label: "Received", legend: "Received, Settled" },
  Settled: { ...report, label: "Settled" },
  CanLeave: { ...report, label: "CanLeave" },
  CanYouLeave: { glyph: "triangle", tone: "leader", label: "CanYouLeave" },
  NewView: {
    glyph: "triangle",
    tone: "leader",
    label: ({ change }) => `NewView ${change.now.epoch}`,
    legend: "NewView",
  },
};

const message = createMessageRenderer(messages);

// ── Keys ──────────────────────────────────────────────────────────────────────────────────────────────────────

/** Returns 12 for `k12` or `s12`. */
function numberOf(key: string): number {
  return Number(key.slice(1));
}

function inOrder(keys: Readonly<Record<string, Stored>>): readonly Stored[] {
  return Object.values(keys).toSorted((a, b) => numberOf(a.key) - numberOf(b.key));
}

/** The palette's colors, except the one that looks like the red of a failure. */
const COLORS = [1, 2, 3, 4, 6, 7, 8];

/** Returns the color of a node and of its keys. */
export function colorOf(node: string): number {
  return COLORS[(numberOf(node) - 1) % COLORS.length]!;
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
      ? `${key} = ${value}, version ${version}, originally on ${first}`
      : `${key} = ${value}, version ${version}, sent but not yet acknowledged`,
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

/** A node that is down still has its view on disk. */
const down = ({ change }: { readonly change?: Change }) => ({
  fields: change ? viewFields(change) : [],
});

// ── Nodes ─────────────────────────────────────────────────────────────────────────────────────────────────────

const nodeStyles = {
  settled: { role: "server", tone: "follower", shape: "circle", legend: "server" },
  moving: {
    role: "moving",
    tone: "candidate",
    shape: "circle",
    ring: "resendInterval",
    legend: "server with keys in transit",
  },
  spare: { role: "spare", tone: "plain", shape: "dashed", legend: "spare server" },
} satisfies Record<string, StateStyle>;

const nodeRenderer = createRenderer<NodeContext, NodeContext>({
  body: "database",
  room: {},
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
      caption:
        stateName === "spare" ? "spare" : captionOf(stored.length, away.size, awaiting.length),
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
  if (awaited > 0) return plural(count, "{n} key + incoming", "{n} keys + incoming");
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
  room: {},
  stateStyles: serviceStyles,
  logEvents,
  help,
  message,
  view({ change, unsettled }, stateName) {
    const { members, epoch } = change.now;
    return {
      caption:
        stateName === "changing"
          ? `view ${epoch}: ${unsettled.length} pending`
          : plural(members.length, `view ${epoch}: {n} server`, `view ${epoch}: {n} servers`),
      fields: [
        ...viewFields(change),
        ...onDisk({ "not settled": unsettled.join(", ") || "nobody" }),
      ],
    };
  },
  down,
});

// ── Clients ───────────────────────────────────────────────────────────────────────────────────────────────────

const answer: NonNullable<NodeRenderer["answer"]> = ({ operation, outcome, value }) => {
  if (operation.f !== "read" || outcome !== "ok") return {};
  if (value === null) return { service: "failed", text: "No such key", note: requestOf(operation) };
  const name = formatValue(value);
  if (STYLES.includes(name)) return { text: `Got ${name} ${operation.key}!` };
  // The value already identifies a key that is named after it.
  const isKeyImplied = operation.key === `k${FOODS.indexOf(name) + 1}`;
  return { text: `Got ${name}!`, note: isKeyImplied ? undefined : operation.key };
};

const clientRenderer = createRenderer<ClientContext, ClientContext>({
  body: "user",
  room: {},
  request: requestOf,
  answer,
  stateStyles: { idle: { ...clientStyle, tone: "plain" }, busy: clientStyle },
  logEvents,
  help,
  message,
  view({ op, operation, last, queue, change }, stateName) {
    const busy = stateName !== "idle" && operation !== null;
    const caption = busy ? describeWait(operation) : outcomeOf(last);
    return {
      tone: clientStyle.tone,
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

function requestOf(operation: Operation): string {
  const { f, key, value } = operation;
  if (f === "write") return `save ${key} = ${formatValue(value)}`;
  return f === "read" ? `look up ${key}` : describeOperation(operation);
}

function describeWait(operation: Operation): string {
  const { f, key, value } = operation;
  if (f === "write") return `Saving ${key} = ${formatValue(value)}…`;
  return f === "read" ? `I need ${key}` : `${describeOperation(operation)} …`;
}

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
