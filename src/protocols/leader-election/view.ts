/** How nodes and their messages show. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  createRenderer,
  type MessageStyles,
  type StateStyle,
} from "#sdk";
import type { Elector, ElectionMessage } from "./election.ts";
import { logEvents } from "./text.ts";

const candidate: StateStyle = {
  role: "candidate",
  tone: "candidate",
  shape: "dashed",
  ring: "answerTimeout",
  legend: "takes part in an election",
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
  silenced: { ...candidate, role: "waits", ring: "coordinatorTimeout" },
  relaying: { ...candidate, role: "waits" },
  starting: { role: "starting", tone: "plain", shape: "circle" },
  leader: { role: "leader", tone: "leader", shape: "hexagon", isLeader: true, legend: "leader" },
} satisfies Record<string, StateStyle>;

const messages: MessageStyles<ElectionMessage> = {
  Election: {
    glyph: "triangle",
    tone: "candidate",
    label: ({ candidate }) => `election ${candidate}`,
    legend: "election, with its candidate",
  },
  OK: { glyph: "circle", tone: "follower", label: "OK", legend: "OK: I am stronger" },
  Coordinator: {
    glyph: "star",
    tone: "leader",
    label: ({ leader }) => `${leader} leads`,
    legend: "tells who leads",
  },
  Alive: { glyph: "bar", tone: "leader", label: "alive", legend: "heartbeat" },
};

export const legend = createLegend([stateStyles], messages);

export const renderer = createRenderer<Elector>({
  body: "server",
  stateStyles,
  logEvents,
  help: { leader: "Whom it takes for the leader. A crash takes that away." },
  message: createMessageRenderer(messages),
  view: ({ id, leader }) => ({
    ...(leader !== null && leader !== id && { caption: `follows ${leader}` }),
    fields: inMemory({ leader: leader ?? "unknown" }),
  }),
});
