/** Describes how the nodes and their messages are drawn. */
import {
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  valueColor,
  type Cell,
  type MessageStyles,
  type NodeView,
  type StateStyle,
} from "#sdk";
import { help, logEvents, formatValue } from "./text.ts";
import { heard, type BenOrMessage, type Durable, type Peer } from "./machine.ts";
import type { Proposed } from "./round.ts";

/** With a fixed fallback, reaching this round is a sign that the votes are repeating. */
const STUCK_ROUND = 4;

/** Returns the word that selects a value's color. */
const inkOf = (value: Proposed): string => (value === null ? "no majority" : formatValue(value));

/** Returns the picture and color that stand for a value in a close-up. */
export const lookOf = (value: Proposed) => ({
  emblem: value === null ? "cloud" : value === 1 ? "house" : "footbridge",
  epoch: valueColor(inkOf(value)),
});

const colored = ({ value }: { readonly value: Proposed }) => ({ value: inkOf(value) });

const stateStyles = {
  idle: { role: "idle", tone: "plain", shape: "circle" },
  voting: { role: "voting", tone: "follower", shape: "circle", legend: "collecting votes" },
  proposing: {
    role: "proposing",
    tone: "candidate",
    shape: "dashed",
    legend: "collecting proposals",
  },
  decided: { role: "decided", tone: "leader", shape: "hexagon", legend: "decided" },
} satisfies Record<string, StateStyle>;

const messages: MessageStyles<BenOrMessage> = {
  Vote: {
    glyph: "circle",
    tone: "follower",
    label: ({ value }) => `vote ${formatValue(value)}`,
    varies: colored,
    legend: "vote",
  },
  Proposal: {
    glyph: "triangle",
    tone: "candidate",
    label: ({ value }) => (value === null ? formatValue(value) : `proposal ${formatValue(value)}`),
    varies: colored,
    legend: "proposal",
  },
  Decided: {
    glyph: "star",
    tone: "leader",
    label: ({ value }) => `decided ${formatValue(value)}`,
    varies: colored,
    legend: "decision",
  },
};

export const legend = createLegend([stateStyles], messages);

/** Returns a cell for each node, with the value received from it in the current step. */
function cellsOf(peer: Peer): Cell[] {
  const all = heard(peer);
  return peer.peers.toSpliced(peer.index, 0, peer.id).map((id) => {
    const value = all[id];
    if (value === undefined)
      return { text: "·", column: id, settled: false, title: `nothing from ${id}` };
    const title = `${id} ${peer.step === "voting" ? "votes" : "proposes"} ${formatValue(value)}`;
    return {
      text: formatValue(value),
      column: id,
      settled: true,
      title,
      ...(value !== null && { epoch: valueColor(formatValue(value)) }),
    };
  });
}

const fieldsOf = ({ instance = 0, round = 0, value, step, proposal = null }: Partial<Durable>) =>
  onDisk({
    instance,
    round,
    value: step === undefined || step === "idle" ? null : formatValue(value!),
    proposal: step === "proposing" ? formatValue(proposal) : null,
  });

type Picture = NonNullable<NodeView["photos"]>[number];

function pictureOf(value: Proposed): Picture {
  const subject = value === null ? "fog" : value === 1 ? "house" : "bridge";
  return { value: inkOf(value), label: formatValue(value), subject };
}

/** Returns the helicopter that comes to the decided place. The children just walk there. */
function rescueAt(value: Proposed): Picture {
  const place = pictureOf(value);
  return { ...place, subject: "helicopter", childSubject: place.subject };
}

/** Returns a picture of each value received in the current step. Votes are dashed, and proposals are solid. */
function tallyOf(peer: Peer): Picture[] {
  const values = Object.values(heard(peer));
  return ([1, 0, null] as const).flatMap((value) => {
    const { length } = values.filter((other) => other === value);
    const label = `${length} ${formatValue(value)}`;
    return length === 0 ? [] : [{ ...pictureOf(value), label, pending: peer.step === "voting" }];
  });
}

function statusOf(peer: Peer, stateName: string): Pick<NodeView, "caption" | "severity"> {
  const { step, round, parameters, peers } = peer;
  if (round >= STUCK_ROUND && parameters["fallback"] !== "coin")
    return { caption: "still undecided", severity: "bad" };
  if (step === "proposing") return { caption: "proposals so far" };
  const votes = heard(peer);
  const missing = peers.filter((id) => !(id in votes));
  return stateName === "voting.waiting" && missing.length > 0
    ? {
        caption: missing.length === 1 ? `missing ${missing[0]}` : `missing ${missing.length} votes`,
        severity: "warning",
      }
    : { caption: "votes so far" };
}

function viewOf(peer: Peer, stateName: string): Partial<NodeView> {
  const { step, round, value } = peer;
  if (step === "idle") return {};
  const badge = { text: `${round}`, title: `round ${round}` };
  if (step !== "decided")
    return { badge, photos: tallyOf(peer), cells: cellsOf(peer), ...statusOf(peer, stateName) };
  const decision = formatValue(value);
  return { badge, photos: [rescueAt(value)], caption: `decided ${decision}`, severity: "good" };
}

export const renderer = createRenderer<Peer, Durable>({
  body: "user",
  room: { photos: 2, status: 1 },
  stateStyles,
  logEvents,
  help,
  message: createMessageRenderer(messages),
  view: (peer, stateName) => ({
    ...viewOf(peer, stateName),
    // A small group has room for pictures and captions, so its shirts can keep their colors.
    ...(peer.peers.length < 5 && { tone: "plain" }),
    fields: fieldsOf(peer),
  }),
  down: (disk) => ({
    photos: disk.step === "decided" ? [pictureOf(disk.value!)] : [],
    fields: fieldsOf(disk),
  }),
});
