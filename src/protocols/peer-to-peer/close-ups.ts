/** Close-ups of who uploads, of one peer's choice of partner, and of the ways to search for a file. */
import {
  contextOf,
  defineChecks,
  figureMetric,
  SECOND,
  type Arrow,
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
/** The color of each hop of a flood. Their number is its TTL. */
const HOPS = ["leader", "follower", "client"] as const;
/** When the story’s tournament starts. */
const KICKOFF = 15 * SECOND;

const REASONS: Readonly<Record<Choice["why"], Card>> = {
  "gave most": { stamp: "paid back" },
  optimistic: { stamp: "lucky" },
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
  figure(sent, { nodes, time }) {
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
    const left = Math.ceil((KICKOFF - time) / SECOND);
    const title = `${left > 0 ? `Kickoff in ${left} s` : "Time’s up"}! Who’s uploading?`;
    return { type: "cards", title, rows: [{ cards }] };
  },
});

/** Shows one peer's latest choice of neighbor, and what each neighbor had sent it by then. */
export const titForTat = defineMetric<(Choice & Pick<SwarmNode, "givers">) | null>({
  id: "partners",
  current: true,
  start: () => null,
  on: {
    log: {
      unchoked: (last, choice, { node }, world) =>
        node === CHOOSER
          ? { ...choice, givers: contextOf<SwarmNode>(world.node(node))?.givers ?? [] }
          : last,
    },
  },
  read: () => [],
  figure(choice, { nodes }) {
    const node = nodes.find(({ spec }) => spec.id === CHOOSER);
    const peer = node && contextOf<SwarmNode>(node);
    if (!peer || nodes.length > MAX_NODES) return null;
    const cards = peer.neighbors.map((title): Card => {
      const gifts = (choice?.givers ?? [])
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
    return { type: "cards", title: `Chunks given to ${CHOOSER} recently`, rows: [{ cards }] };
  },
});

const floods = new WeakMap<NodeSpec, readonly (readonly Arrow[])[]>();

/** Returns, for each hop of a query from the last peer, an arrow to every new peer. The overlay never changes. */
function floodIn(world: World): readonly (readonly Arrow[])[] {
  const start = world.nodes.at(-1)!.spec;
  const known = floods.get(start);
  if (known) return known;
  const reached = new Set([start.id]);
  const hops = HOPS.map((tone) => {
    const arrows: Arrow[] = [];
    const askers = [...reached];
    for (const from of askers)
      for (const to of (world.node(from).spec.config as NodeConfig).neighbors) {
        if (!reached.has(to)) arrows.push({ from, to, tone });
        reached.add(to);
      }
    return arrows;
  });
  floods.set(start, hops);
  return hops;
}

/** Draws the paths that a query would take if it were flooded over the swarm's overlay. */
export const ripple = figureMetric("ripple", (world) => ({
  type: "arrows",
  arrows: floodIn(world).flat(),
}));

/** Counts the new peers that each hop of that flood reaches. */
export const flood = figureMetric("flood", (world) => {
  const cards = floodIn(world).map(({ length }, hop): Card => ({
    title: `Hop ${hop + 1}`,
    value: `+${length}`,
    tone: HOPS[hop]!,
    ...(hop > 0 && { link: { sign: "to" } }),
  }));
  return { type: "cards", title: "Peers asked", rows: [{ cards }] };
});

/** Compares how many nodes a search asks. The flood's count is for this overlay, and the DHT's is log₂ N. */
export const searches = figureMetric("searches", (world) => {
  const way = (title: string, count: number, emblem: string): Card => ({
    title,
    tone: "follower",
    value: `Asks ${count}`,
    tokens: Array.from({ length: count }, () => ({ tone: "follower" })),
    tokensPerLine: count > 20 ? 9 : 4,
    emblem,
  });
  const flooded = floodIn(world).flat().length;
  const cards = [
    way("Central index", 1, "card-index"),
    way("Flood", flooded, "megaphone"),
    way("DHT", (world.nodes.length - 2).toString(2).length, "compass"),
  ];
  return { type: "cards", title: "Three ways to find a file", rows: [{ cards }] };
});
