/** Draws each server with its seating chart. The logs are in a close-up, so that the servers don’t have to form a column. */
import {
  clientRenderer,
  clientStyle,
  formatValue,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  ruleOn,
  stoppedStyle,
  type Cell,
  type MessageStyles,
  type NodeRenderer,
  type NodeView,
  type Operation,
  type StateStyle,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import { lastSlot, waiting, type Command, type Entry, type Excerpt, type Log } from "./log.ts";
import type { MultiPaxosMessage } from "./messages.ts";
import { EMPTY, PHASE_1, phase1Quorum, phase2Quorum, type Server, type Stored } from "./state.ts";

/** The keys that stand for seats on a plane. Their values are passengers. */
export const SEATS = ["12F", "30D"];

/** How many of a log’s last slots a view includes. */
const SHOWN = 9;

/** Returns a one-word name for a command. A write is named after its value, and the leader’s own jobs are sales. */
export function shortName({ request, label }: Command): string {
  if (!request) return label === "job" ? "sale" : label;
  return request.operation.f === "write" ? formatValue(request.operation.value) : "read";
}

const inSlot = ({ slot, command }: Pick<Entry, "slot" | "command">) =>
  `${shortName(command)} in slot ${slot}`;

function contents({ entries, snapshot }: Excerpt): string {
  if (snapshot) return "snapshot";
  return entries.length > 2 ? `${entries.length} slots` : entries.map(inSlot).join(", ");
}

/** Describes a promise's contents. A single entry leaves room for the ballot in which it was accepted. */
function report(excerpt: Excerpt): string {
  const [entry, ...others] = excerpt.entries;
  return entry && others.length === 0 && !excerpt.snapshot
    ? `${inSlot(entry)} from ballot ${entry.ballot}`
    : contents(excerpt);
}

const answer = { glyph: "circle", tone: "follower", legend: "answer" } as const;

const messages: MessageStyles<MultiPaxosMessage> = {
  Prepare: {
    glyph: "triangle",
    tone: "candidate",
    label: ({ ballot }) => `prepare (ballot ${ballot})`,
    legend: "prepare",
  },
  Promise: {
    ...answer,
    label: (promise) =>
      contents(promise) ? `promise: ${report(promise)}` : `promise (ballot ${promise.ballot})`,
  },
  Accept: {
    glyph: "square",
    tone: "leader",
    label: (accept) => `accept ${inSlot(accept)}`,
    varies: ({ command }) => ({ value: shortName(command) }),
    legend: "accept",
  },
  Accepted: { ...answer, label: ({ slot }) => `accepted slot ${slot}` },
  Refused: {
    ...answer,
    glyph: "cross",
    label: ({ ballot }) => `rejected: I promised ${ballot}`,
    legend: "rejection",
  },
  Chosen: {
    glyph: "star",
    tone: "leader",
    label: (chosen) => `chosen: ${contents(chosen)}`,
    legend: "chosen",
  },
  Heartbeat: { glyph: "ring", tone: "leader", label: "heartbeat", legend: "heartbeat" },
  Progress: { ...answer, label: "heartbeat reply" },
};

const ring = "electionTimeout";
const stateStyles = {
  leader: { role: "leader", tone: "leader", shape: "hexagon", isLeader: true, legend: "leader" },
  follower: { role: "follower", tone: "follower", shape: "circle", ring, legend: "follower" },
  candidate: { role: "candidate", tone: "candidate", shape: "dashed", ring, legend: "in phase 1" },
  stopped: stoppedStyle,
} satisfies Record<string, StateStyle>;

function cellOf(entry: Entry | null, slot: number): Cell {
  const column = String(slot);
  if (!entry) return { text: "·", column, settled: false, title: `slot ${slot}: nothing` };
  const { command, ballot, chosen } = entry;
  const title = `slot ${slot}: ${command.label}, ${chosen ? "chosen" : "accepted"} with ballot ${ballot}`;
  return { text: shortName(command), column, epoch: ballot, settled: chosen, title };
}

const formatStore = ({ machine }: Log): string =>
  Object.entries(machine.store)
    .map(([key, value]) => `${key} = ${formatValue(value)}`)
    .join(", ");

const describeEntry = (key: string, value: string): string =>
  SEATS.includes(key) ? `${key}: ${value}` : `${key} = ${value}`;

function stored({ promised, log }: Stored) {
  const shown = log.entries.slice(-SHOWN);
  return {
    cells: shown.map((entry, i) => cellOf(entry, lastSlot(log) - shown.length + i + 1)),
    rows: Object.entries(log.machine.store).map(([key, stored]) => {
      const value = formatValue(stored);
      return { value, text: describeEntry(key, value) };
    }),
    fields: onDisk({ promised, applied: log.machine.applied, store: formatStore(log) || "empty" }),
  };
}

/** Shows the ballot that a server has promised. Without phase 1, there are no promises to show. */
function badgeOf(server: Server): Pick<NodeView, "badge"> {
  const { promised } = server;
  if (promised === 0 || !ruleOn(server, PHASE_1)) return {};
  return {
    badge: { text: String(promised), epoch: promised, title: `has promised ballot ${promised}` },
  };
}

function statusOf(server: Server, stateName: string): Pick<NodeView, "caption" | "severity"> {
  if (stateName === "candidate")
    return { caption: `${server.heard.length + 1} of ${phase1Quorum(server)} promises` };
  const blocked = waiting(server.log);
  if (blocked > 0)
    return {
      caption: `${blocked} ${blocked === 1 ? "slot" : "slots"} blocked`,
      severity: "warning",
    };
  return {};
}

/** Returns what a passenger asks for, or undefined if the request isn’t about a seat. */
function ask({ f, key = "", value }: Operation): string | undefined {
  if (!SEATS.includes(key)) return undefined;
  return f === "write" ? `${key} for ${formatValue(value)}?` : `Who has ${key}?`;
}

const plainMessage = createMessageRenderer(messages);

const message: NodeRenderer["message"] = (sent, isBrief) => {
  const [view, request] = [plainMessage(sent, isBrief), sent as MultiPaxosMessage];
  return request.type === "ClientRequest"
    ? { ...view, label: ask(request.operation) ?? view.label }
    : view;
};

const client: NodeRenderer = {
  ...clientRenderer(message, ask),
  request: ({ f, key = "", value }) =>
    f === "write" && SEATS.includes(key) ? `${key} for ${formatValue(value)}` : undefined,
  answer({ operation: { f, key = "", value: written }, outcome, value }) {
    if (outcome !== "ok" || !SEATS.includes(key)) return {};
    if (f === "write") return { text: describeEntry(key, formatValue(written)), note: "confirmed" };
    return { text: describeEntry(key, formatValue(value ?? "no one")) };
  },
};

/** Returns the renderers. With `showsStore`, each server has room for what its applied commands wrote. */
export const createRenderers = (showsStore: boolean) => ({
  client,
  server: createRenderer<Server, Stored>({
    body: "database",
    room: showsStore ? { rows: 2 } : {},
    stateStyles,
    logEvents,
    help,
    message,
    view(server, stateName) {
      const { fields, ...view } = stored(server);
      const state = inMemory({
        "phase 1 quorum": phase1Quorum(server),
        "phase 2 quorum": phase2Quorum(server),
        "in flight": stateName.startsWith("leader") ? server.proposals.length : null,
      });
      return {
        ...view,
        ...badgeOf(server),
        ...statusOf(server, stateName),
        fields: [...fields, ...state],
      };
    },
    down: (disk) => stored({ ...EMPTY, ...disk }),
  }),
});

export const legend = createLegend([stateStyles, { clientLook: clientStyle }], messages);
