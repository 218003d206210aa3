/** How nodes and their messages show. */
import {
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type Cell,
  type MessageStyles,
  type NodeView,
  type StateStyle,
} from "#sdk";
import { help, logEvents, shown } from "./text.ts";
import { heard, type BenOrMessage, type Durable, type Peer } from "./machine.ts";
import type { Bit } from "./round.ts";

/** Each value has one colour of the cycle, in figures and on the stage. */
export const colorOf = (bit: Bit): number => bit + 1;

const stateStyles = {
  idle: { role: "idle", tone: "plain", shape: "circle" },
  voting: { role: "votes", tone: "follower", shape: "circle", legend: "collects votes" },
  proposing: { role: "proposes", tone: "candidate", shape: "dashed", legend: "collects proposals" },
  decided: { role: "decided", tone: "leader", shape: "hexagon", legend: "has decided" },
} satisfies Record<string, StateStyle>;

const messages: MessageStyles<BenOrMessage> = {
  Vote: {
    glyph: "circle",
    tone: "follower",
    label: ({ value }) => `vote ${value}`,
    legend: "vote",
  },
  Proposal: {
    glyph: "triangle",
    tone: "candidate",
    label: ({ value }) => `proposal ${shown(value)}`,
    legend: "proposal",
  },
  Decided: {
    glyph: "star",
    tone: "leader",
    label: ({ value }) => `decided ${value}`,
    legend: "decision",
  },
};

export const legend = createLegend([stateStyles], messages);

/** A cell for each node: what has been heard of it in this step. */
function cellsOf(peer: Peer): Cell[] {
  const all = heard(peer);
  return peer.peers.toSpliced(peer.index, 0, peer.id).map((id) => {
    const value = all[id];
    if (value === undefined)
      return { text: "·", column: id, settled: false, title: `nothing from ${id}` };
    const title = `${id} ${peer.step === "voting" ? "votes" : "proposes"} ${shown(value)}`;
    return {
      text: shown(value),
      column: id,
      settled: true,
      title,
      ...(value !== null && { epoch: colorOf(value) }),
    };
  });
}

const fieldsOf = ({ instance = 0, round = 0, value, step, proposal = null }: Partial<Durable>) =>
  onDisk({
    instance,
    round,
    value: step === undefined || step === "idle" ? null : value!,
    proposal: step === "proposing" ? shown(proposal) : null,
  });

function viewOf(peer: Peer): Partial<NodeView> {
  const { step, round, value, proposal } = peer;
  if (step === "idle") return {};
  if (step === "decided") return { role: `round ${round}`, caption: `decided ${value}` };
  return {
    role: `round ${round}`,
    cells: cellsOf(peer),
    caption: step === "voting" ? `votes ${value}` : `proposes ${shown(proposal)}`,
  };
}

export const renderer = createRenderer<Peer, Durable>({
  body: "server",
  stateStyles,
  logEvents,
  help,
  message: createMessageRenderer(messages),
  view: (peer) => ({
    ...viewOf(peer),
    fields: fieldsOf(peer),
  }),
  down: (disk) => ({ fields: fieldsOf(disk) }),
});
