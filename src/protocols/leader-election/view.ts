/** Draws each node with the leader that it follows, and each message in its candidate's color. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  createRenderer,
  type MessageStyles,
  type NodeId,
  type StateStyle,
} from "#sdk";
import type { ElectionMessage } from "./messages.ts";
import { rankOf, type Elector } from "./state.ts";
import { logEvents, RENT } from "./text.ts";

/** Swaps two colors, because n5 and n6, the usual rivals, would both be green. */
const SWAPPED: Readonly<Record<string, string>> = { n2: "5", n5: "2" };

/** Returns the value that gives a candidate the same color in messages and nodes. */
const inkOf = (id: NodeId): string => SWAPPED[id] ?? String(rankOf(id));

const candidate: StateStyle = {
  role: "candidate",
  tone: "candidate",
  shape: "dashed",
  ring: "answerTimeout",
  legend: "in an election",
};

const stateStyles = {
  follower: {
    role: "follower",
    tone: "follower",
    shape: "circle",
    ring: "leaderTimeout",
    legend: "follower",
  },
  candidate,
  silenced: { ...candidate, role: "waiting", ring: "coordinatorTimeout" },
  relaying: { ...candidate, role: "waiting" },
  starting: { role: "starting", tone: "plain", shape: "circle" },
  leader: { role: "leader", tone: "leader", shape: "hexagon", isLeader: true, legend: "leader" },
} satisfies Record<string, StateStyle>;

const messages: MessageStyles<ElectionMessage> = {
  Election: {
    glyph: "triangle",
    tone: "candidate",
    label: ({ candidate }) => `election ${candidate}`,
    varies: ({ candidate }) => ({ value: inkOf(candidate) }),
    legend: "election, with its candidate",
  },
  OK: { glyph: "circle", tone: "follower", label: "OK", legend: "OK, from a higher ID" },
  Coordinator: {
    glyph: "star",
    tone: "leader",
    label: ({ leader }) => `${leader} leads`,
    varies: ({ leader }) => ({ value: inkOf(leader) }),
    legend: "announces the leader",
  },
  Alive: { glyph: "bar", tone: "leader", label: "alive", legend: "heartbeat" },
};

/** What a node that has no leader is doing about it, by state. */
const WITHOUT_LEADER: Readonly<Record<string, string>> = {
  candidate: "candidate",
  silenced: "gave up",
  relaying: "forwarded",
};

export const legend = createLegend([stateStyles], messages);

export const renderer = createRenderer<Elector>({
  body: "server",
  room: { rows: 1, tickets: true, status: 0 },
  stateStyles,
  logEvents,
  help: { leader: "The leader, as far as this node knows. A crash erases it." },
  message: createMessageRenderer(messages),
  view: ({ leader }, stateName) => ({
    rows: [
      leader === null
        ? { value: "none", text: WITHOUT_LEADER[stateName] ?? "no leader", pending: true }
        : { value: inkOf(leader), text: `${leader} leads` },
    ],
    tickets: stateName === "leader" ? [{ text: `$${RENT}`, severity: "good" }] : [],
    fields: inMemory({ leader: leader ?? "unknown" }),
  }),
});
