/** How nodes and their heartbeats show. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  createRenderer,
  SECOND,
  type MessageStyles,
  type StateStyle,
} from "#sdk";
import { logEvents } from "./text.ts";
import { timeoutOf, type Heartbeat, type Member, type Watch } from "./machine.ts";

const stateStyles = {
  up: {
    role: "node",
    tone: "follower",
    shape: "circle",
    ring: "timeout",
    legend: "trusts all others",
  },
  "up.suspecting": {
    role: "node",
    tone: "candidate",
    shape: "hexagon",
    legend: "suspects another node",
  },
} satisfies Record<string, StateStyle>;

const messages: MessageStyles<Heartbeat> = {
  Heartbeat: { glyph: "circle", tone: "follower", label: "heartbeat", legend: "heartbeat" },
};

/** The most peers that a node lists by name. */
const FEW = 2;

export const legend = createLegend([stateStyles], messages);

export const renderer = createRenderer<Member>({
  body: "server",
  stateStyles,
  logEvents,
  help: { suspects: "The peers that have been silent for longer than their timeout." },
  message: createMessageRenderer(messages),
  view(node) {
    const suspects = node.watches.filter(({ suspected }) => suspected).map(({ peer }) => peer);
    const named = suspects.length > FEW ? `${suspects.length} nodes` : suspects.join(", ");
    const cellOf = (watch: Watch) => ({
      text: `${watch.peer}: ${(timeoutOf(node, watch) / SECOND).toFixed(1)} s`,
      settled: !watch.suspected,
      title: `The timeout for ${watch.peer}`,
    });
    return {
      ...(named !== "" && { caption: `suspects ${named}` }),
      cells: node.peers.length > FEW ? [] : node.watches.map(cellOf),
      fields: inMemory({ suspects: suspects.join(", ") || "nobody" }),
    };
  },
});
