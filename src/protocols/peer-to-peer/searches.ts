/** Collects the facts for the pictures of the ways to search for a file. */
import { figureMetric, type Illustration, type NodeSpec, type World } from "#sdk";
import type { NodeConfig } from "./state.ts";

const TTL = 3;
/** The largest swarm that the pictures have room for. */
const MAX_PEERS = 100;

export interface Flood {
  /** For each hop, the peers that it reaches first. Each is the index of its asker in the hop before. */
  readonly hops: readonly (readonly number[])[];
  /** The number of peers beyond the TTL. */
  readonly missed: number;
}

const floods = new WeakMap<NodeSpec, Flood>();

/** Floods a query from the last peer over the swarm's overlay, which never changes. */
function floodIn(world: World): Flood {
  const start = world.nodes.at(-1)!.spec;
  const known = floods.get(start);
  if (known) return known;
  const reached = new Set([start.id]);
  let askers = [start.id];
  const hops = Array.from({ length: TTL }, () => {
    const asked = askers.flatMap((from, asker) =>
      (world.node(from).spec.config as NodeConfig).neighbors.flatMap((to) => {
        if (reached.has(to)) return [];
        reached.add(to);
        return [{ to, asker }];
      }),
    );
    askers = asked.map(({ to }) => to);
    return asked.map(({ asker }) => asker);
  });
  const flood = { hops, missed: world.nodes.length - 1 - reached.size };
  floods.set(start, flood);
  return flood;
}

export const flood = figureMetric("flood", (world): Illustration<Flood> | null =>
  world.nodes.length > MAX_PEERS + 1
    ? null
    : {
        type: "illustration",
        name: "peer-to-peer/flood",
        title: "What if one player floods a query?",
        facts: floodIn(world),
      },
);

export interface Searches {
  readonly peers: number;
  /** How many peers a flood of this overlay asks, and about how many a DHT does, which is log₂ N. */
  readonly flooded: number;
  readonly routed: number;
}

export const searches = figureMetric("searches", (world): Illustration<Searches> | null => {
  const peers = world.nodes.length - 1;
  if (peers > MAX_PEERS) return null;
  const flooded = floodIn(world).hops.flat().length;
  return {
    type: "illustration",
    name: "peer-to-peer/searches",
    title: "Three ways to find a file",
    facts: { peers, flooded, routed: (peers - 1).toString(2).length },
  };
});

export interface Lookup {
  readonly size: number;
  readonly peers: readonly number[];
  readonly key: number;
  readonly owner: number;
  /** One peer's finger table: each distance, and the first peer that's at least that far ahead. */
  readonly table: {
    readonly peer: number;
    readonly fingers: readonly (readonly [distance: number, peer: number])[];
  } | null;
  /** The peers that the lookup has visited so far. */
  readonly route: readonly number[];
}

/** Works out the lookup in figure 4 of the Chord paper (Stoica et al. 2003), up to a number of hops. */
function chordExample(hops: number, tableOf: number | null): Lookup {
  const [size, key, start] = [64, 54, 8];
  const peers = [1, 8, 14, 21, 32, 38, 42, 48, 51, 56];
  const ownerOf = (number: number) => peers.find((peer) => peer >= number % size) ?? peers[0]!;
  const fingersOf = (peer: number) =>
    [1, 2, 4, 8, 16, 32].map((distance) => [distance, ownerOf(peer + distance)] as const);
  const routeFrom = (peer: number): number[] => {
    const next = fingersOf(peer).findLast(([, to]) => to > peer && to < key);
    return [peer, ...(next ? routeFrom(next[1]) : [ownerOf(key)])];
  };
  const table = tableOf === null ? null : { peer: tableOf, fingers: fingersOf(tableOf) };
  const route = routeFrom(start).slice(0, hops + 1);
  return { size, peers, key, owner: ownerOf(key), table, route };
}

const lookupMetric = (id: string, facts: Lookup) =>
  figureMetric(id, (): Illustration<Lookup> => ({
    type: "illustration",
    name: "peer-to-peer/lookup",
    title: "An example: a ring numbered 0 to 63",
    facts,
  }));

export const lookups = [
  lookupMetric("ring", chordExample(0, null)),
  lookupMetric("fingers", chordExample(1, 8)),
  lookupMetric("lookup", chordExample(3, 42)),
];
