/** Close-ups of who uploads, of one peer's choice of partner, and of a flooded query. */
import {
  contextOf,
  defineChecks,
  figureMetric,
  type Card,
  type NodeId,
  type NodeSpec,
  type Token,
  type World,
} from "#sdk";
import type { Choice } from "./choices.ts";
import type { NodeConfig, SwarmNode } from "./state.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

/** The most nodes that a close-up has room for. */
const MAX_NODES = 5;
/** The peer whose choices are shown. */
const CHOOSER = "p3";
const TTL = 3;

const REASONS: Readonly<Record<Choice["why"], Card>> = {
  "gave most": { stamp: "paid back" },
  optimistic: { stamp: "lucky", emblem: "game-die" },
  "at random": { stamp: "served" },
  "in turn": { stamp: "its turn" },
};

/** Shows whether each node's uplink is busy, and how many chunks it has delivered. */
export const uplinks = defineMetric<Readonly<Record<NodeId, number>>>({
  id: "uplinks",
  current: true,
  start: () => ({}),
  on: {
    log: {
      stored: (sent, { from }, _, { nodes }) =>
        nodes.length > MAX_NODES ? sent : { ...sent, [from]: (sent[from] ?? 0) + 1 },
    },
  },
  read: () => [],
  figure(sent, { nodes }) {
    if (nodes.length > MAX_NODES) return null;
    const cards = nodes.map(({ spec: { id }, stateName, status }): Card => ({
      title: id,
      stamp: !(id in sent) && stateName === "uploading" ? "sending" : `${sent[id] ?? 0} sent`,
      ...(id in sent || stateName === "uploading"
        ? {
            emblem: "puzzle-piece",
            tone: "leader",
            severity: "good",
            ...(stateName === "uploading" && { state: "current" }),
          }
        : { emblem: "zzz", state: "idle" }),
      ...(status === "crashed" && { state: "gone", severity: "plain" }),
    }));
    return { type: "cards", title: "Who’s uploading?", rows: [{ cards }] };
  },
});

/** Shows what each neighbor recently sent to one peer, and which neighbor that peer is uploading to. */
export const titForTat = defineMetric<Choice | null>({
  id: "partners",
  current: true,
  start: () => null,
  on: { log: { unchoked: (last, choice, { node }) => (node === CHOOSER ? choice : last) } },
  read: () => [],
  figure(choice, { nodes }) {
    const node = nodes.find(({ spec }) => spec.id === CHOOSER);
    const peer = node && contextOf<SwarmNode>(node);
    if (!peer || nodes.length > MAX_NODES) return null;
    const cards = peer.neighbors.map((title): Card => {
      const gifts = peer.givers
        .filter((giver) => giver === title)
        .map((): Token => ({ emblem: "puzzle-piece" }));
      const card: Card = {
        title,
        tone: "follower",
        value: String(gifts.length),
        tokens: gifts.length > 0 ? gifts : [{ emblem: "puzzle-piece", state: "open" }],
        tokensPerLine: 3,
      };
      if (node.stateName === "idle" || choice?.to !== title) return { ...card, stamp: "choked" };
      return { ...card, ...REASONS[choice.why], state: "current", severity: "good" };
    });
    return { type: "cards", title: `Who has shared with ${CHOOSER}?`, rows: [{ cards }] };
  },
});

const floods = new WeakMap<NodeSpec, readonly number[]>();

/** Returns how many new peers a query from the last peer reaches in each hop. The overlay never changes. */
function floodIn(world: World): readonly number[] {
  const start = world.nodes.at(-1)!.spec;
  const known = floods.get(start);
  if (known) return known;
  const reached = new Set([start.id]);
  const counts = Array.from({ length: TTL }, () => {
    const before = [...reached];
    for (const id of before)
      for (const next of (world.node(id).spec.config as NodeConfig).neighbors) reached.add(next);
    return reached.size - before.length;
  });
  floods.set(start, counts);
  return counts;
}

/** Shows how far a query would spread if it were flooded over the swarm's overlay. */
export const flood = figureMetric("flood", (world) => {
  const cards = floodIn(world).map((count, hop): Card => ({
    title: `Hop ${hop + 1}`,
    value: `+${count}`,
    epoch: hop + 1,
    tokens: Array.from({ length: count }, () => ({ epoch: hop + 1 })),
    tokensPerLine: count > 20 ? 5 : 3,
    ...(hop > 0 && { link: { sign: "to" } }),
  }));
  return { type: "cards", title: "The peers that one flooded query reaches", rows: [{ cards }] };
});
