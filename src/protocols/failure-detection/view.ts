/** Draws each node as a climber with a heartbeat table: one row per peer, with the time left until it is suspected. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  createRenderer,
  SECOND,
  listOf,
  type MessageStyles,
  type NodeView,
  type StateStyle,
  type StoredRow,
} from "#sdk";
import { logEvents } from "./text.ts";
import { deadlinesOf, timeoutOf, type Heartbeat, type Member, type Watch } from "./machine.ts";

const stateStyles = {
  up: {
    role: "node",
    tone: "follower",
    shape: "circle",
    legend: "trusts every peer",
  },
  "up.suspecting": {
    role: "node",
    tone: "candidate",
    shape: "hexagon",
    legend: "suspects another node",
  },
} satisfies Record<string, StateStyle>;

const messages: MessageStyles<Heartbeat> = {
  Heartbeat: { glyph: "circle", tone: "follower", label: "♥", legend: "heartbeat" },
};

/** The most peers that a node lists by name. */
const FEW = 2;

/** The price of a false alarm in the lesson's story, in thousands of dollars. */
export const BILL = 5;

function rowsOf(node: Member): StoredRow[] {
  const deadlineOf = deadlinesOf(node);
  const rowOf = (watch: Watch): StoredRow => {
    if (watch.suspected) return { value: "maybe", text: `${watch.peer} down?`, pending: true };
    const until = deadlineOf(watch);
    return {
      value: "trusted",
      text: `trusts ${watch.peer}`,
      title: `Trusts ${watch.peer} until its timeout expires`,
      ...(until !== Infinity && { expires: { until, span: until - watch.last } }),
    };
  };
  return node.watches.map(rowOf);
}

/** Counts the suspicions that the node withdrew. */
export const mistakesOf = ({ watches }: Member): number =>
  watches.reduce((sum, watch) => sum + watch.mistakes, 0);

/** Returns the bill for the suspicions that the node withdrew, and a rescue if it still holds one. */
function photosOf(node: Member): NonNullable<NodeView["photos"]> {
  const mistakes = mistakesOf(node);
  const helicopter = { subject: "helicopter", childSubject: "house" } as const;
  const photos = [
    ...(mistakes > 0 ? [{ ...helicopter, value: "cost", label: `−$${BILL * mistakes}k` }] : []),
    ...(node.watches.some(({ suspected }) => suspected)
      ? [{ ...helicopter, value: "maybe", label: "Rescue!" }]
      : []),
  ];
  return photos.length > 0
    ? photos
    : [{ value: "trusted", label: "climbing", subject: "landscape", childSubject: "house" }];
}

const timeoutText = (node: Member, watch: Watch): string =>
  `${(timeoutOf(node, watch) / SECOND).toFixed(1)} s`;

/** Returns the status line of a node that trusts all of its peers, or undefined if there are too many to list. */
function timeoutCaption(node: Member): string | undefined {
  if (node.peers.length > FEW) return undefined;
  const texts = node.watches.map((watch) => timeoutText(node, watch));
  if (texts.every((text) => text === texts[0])) return `timeout ${texts[0]}`;
  return texts.join(" and ");
}

export const legend = createLegend([stateStyles], messages);

const renderer = createRenderer<Member>({
  body: "user",
  room: { rows: FEW, photos: 1, status: 1 },
  stateStyles,
  logEvents,
  help: { suspects: "The peers that have been silent for longer than their timeout." },
  message: createMessageRenderer(messages),
  view(node) {
    const suspects = node.watches.filter((watch) => watch.suspected).map(({ peer }) => peer);
    const named = suspects.length > FEW ? `${suspects.length} nodes` : listOf(suspects);
    const caption = named === "" ? timeoutCaption(node) : `suspects ${named}`;
    const cellOf = (watch: Watch) => ({
      text: `${watch.peer}: ${timeoutText(node, watch)}`,
      settled: !watch.suspected,
      title: `The timeout for ${watch.peer}`,
    });
    return {
      ...(caption !== undefined && { caption }),
      severity: named === "" ? "plain" : "warning",
      // A row already shows a suspicion, so a climber who has rows doesn't change shirts.
      ...(node.peers.length <= FEW && { rows: rowsOf(node), tone: "follower" }),
      photos: photosOf(node),
      cells: node.peers.length > FEW ? [] : node.watches.map(cellOf),
      fields: inMemory({ suspects: suspects.join(", ") || "nobody" }),
    };
  },
});

/** Returns the renderer for a cluster of this size. Only a small one has room for rows and pictures. */
export function rendererFor(size: number) {
  if (size === 2) return { ...renderer, room: { ...renderer.room, rows: 1, photos: 2 } };
  return size > FEW + 1 ? { ...renderer, room: { status: 1 as const } } : renderer;
}
