/** How servers and their messages show. */
import {
  clientRenderer,
  clientStyle,
  formatValue,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  stoppedStyle,
  type Cell,
  type MessageStyles,
  type StateStyle,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import { lastSlot, waiting, type Command, type Entry, type Excerpt } from "./log.ts";
import type { MultiPaxosMessage } from "./messages.ts";
import { EMPTY, phase1Quorum, phase2Quorum, type Server, type Stored } from "./state.ts";

/** So many slots hang under a server. */
const SHOWN = 9;

/** A write by its value. */
export function shortName({ request, label }: Command): string {
  if (!request) return label;
  return request.operation.f === "write" ? formatValue(request.operation.value) : "read";
}

const inSlot = ({ slot, command }: Pick<Entry, "slot" | "command">) =>
  `slot ${slot} = ${shortName(command)}`;

function contents({ entries, snapshot }: Excerpt): string {
  if (snapshot) return "snapshot";
  return entries.length > 2 ? `${entries.length} slots` : entries.map(inSlot).join(", ");
}

const answer = { glyph: "circle", tone: "follower", legend: "answer" } as const;

const messages: MessageStyles<MultiPaxosMessage> = {
  Prepare: {
    glyph: "triangle",
    tone: "candidate",
    label: ({ ballot }) => `prepare ${ballot}`,
    legend: "prepare",
  },
  Promise: {
    ...answer,
    label: (promise) => [`promise ${promise.ballot}`, contents(promise)].filter(Boolean).join(": "),
  },
  Accept: {
    glyph: "square",
    tone: "leader",
    label: (accept) => `accept ${accept.ballot}: ${inSlot(accept)}`,
    legend: "accept",
  },
  Accepted: { ...answer, label: ({ slot }) => `accepted slot ${slot}` },
  Refused: {
    ...answer,
    glyph: "cross",
    label: ({ ballot }) => `no: promised ${ballot}`,
    legend: "refusal",
  },
  Chosen: {
    glyph: "star",
    tone: "leader",
    label: (chosen) => `chosen: ${contents(chosen)}`,
    legend: "chosen",
  },
  Heartbeat: { glyph: "ring", tone: "leader", label: "heartbeat", legend: "heartbeat" },
  Progress: { ...answer, label: ({ applied }) => `applied ${applied}` },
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

function stored({ promised, log }: Stored) {
  const { applied, store } = log.machine;
  const pairs = Object.entries(store).map(([key, value]) => `${key} = ${formatValue(value)}`);
  const shown = log.entries.slice(-SHOWN);
  return {
    badge: { text: String(promised), epoch: promised, title: `has promised ballot ${promised}` },
    cells: shown.map((entry, i) => cellOf(entry, lastSlot(log) - shown.length + i + 1)),
    fields: onDisk({ promised, applied, store: pairs.join(", ") || "empty" }),
  };
}

function captionOf(server: Server, stateName: string): string | null {
  if (stateName === "candidate")
    return `${plural(server.heard.length + 1, "{n} promise", "{n} promises")}, needs ${phase1Quorum(server)}`;
  const blocked = waiting(server.log);
  return blocked > 0 ? plural(blocked, "{n} chosen slot waits", "{n} chosen slots wait") : null;
}

const message = createMessageRenderer(messages);

export const renderers = {
  client: clientRenderer(message),
  server: createRenderer<Server, Stored>({
    body: "database",
    stateStyles,
    logEvents,
    help,
    message,
    view(server, stateName) {
      const { fields, ...view } = stored(server);
      const caption = captionOf(server, stateName);
      const state = inMemory({
        "phase 1 quorum": phase1Quorum(server),
        "phase 2 quorum": phase2Quorum(server),
        "under way": stateName.startsWith("leader") ? server.proposals.length : null,
      });
      return { ...view, ...(caption && { caption }), fields: [...fields, ...state] };
    },
    down: (disk) => stored({ ...EMPTY, ...disk }),
  }),
};

export const legend = createLegend([stateStyles, { clientLook: clientStyle }], messages);
