/** A swarm's two decisions (Cohen 2003): which chunk to request, and which neighbor to upload to. */
import { pick, ruleOn, type NodeId, type RandomValue, type Received } from "#sdk";
import { chunksIn, has, hasMore, isWhole } from "./bitfield.ts";
import { RAREST_FIRST, TIT_FOR_TAT, type SwarmNode, type Unchoke } from "./state.ts";

/** Every fourth unchoke is optimistic, like one of BitTorrent's four upload slots. */
const OPTIMISTIC = 4;

/** Returns the items that tie for the lowest score. */
function lowest<T>(all: readonly T[], scoreOf: (one: T) => number): T[] {
  const scores = all.map(scoreOf);
  const least = Math.min(...scores);
  return all.filter((_, i) => scores[i] === least);
}

/** Chooses an offered chunk that the peer neither has nor is downloading. Returns null if there is none. */
export function chunkToRequest(
  node: SwarmNode,
  { known, fetching }: Pick<SwarmNode, "known" | "fetching">,
  { have, uploaded, random }: Received<Unchoke>,
): number | null {
  const coming = fetching.map(({ chunk }) => chunk);
  const wanted = chunksIn(have, node.have).filter((chunk) => !coming.includes(chunk));
  if (wanted.length === 0) return null;
  if (!ruleOn(node, RAREST_FIRST)) return wanted[0]!;
  const others = Object.values(known);
  const copiesOf = (chunk: number): number => {
    // A chunk that the server has never uploaded is the rarest of all.
    if (uploaded !== undefined && !has(uploaded, chunk)) return 0;
    let copies = 0;
    for (const bits of others) if (has(bits, chunk)) copies++;
    return copies;
  };
  return pick(random, lowest(wanted, copiesOf));
}

/** Returns whether, as far as the node knows, the neighbor lacks one of its chunks. */
export const seemsInterested = ({ have, known, declined }: SwarmNode, neighbor: NodeId): boolean =>
  hasMore(have, known[neighbor]) && !declined.includes(neighbor);

export interface Choice {
  readonly to: NodeId;
  readonly why: "in turn" | "gave most" | "optimistic" | "at random";
}

/** Chooses the neighbor to unchoke. At least one neighbor must seem interested. */
export function neighborToUnchoke(node: SwarmNode, random: RandomValue): Choice {
  const { neighbors, givers } = node;
  if (node.role === "server") {
    const next = neighbors.indexOf(node.to ?? "") + 1;
    const rotation = [...neighbors.slice(next), ...neighbors.slice(0, next)];
    return { to: rotation.find((neighbor) => seemsInterested(node, neighbor))!, why: "in turn" };
  }
  const interested = neighbors.filter((neighbor) => seemsInterested(node, neighbor));
  const partners = interested.filter((neighbor) => givers.includes(neighbor));
  if (!ruleOn(node, TIT_FOR_TAT) || isWhole(node.have) || partners.length === 0)
    return { to: pick(random, interested), why: "at random" };
  if ((node.unchokes + 1) % OPTIMISTIC === 0)
    return { to: pick(random, interested), why: "optimistic" };
  const best = lowest(partners, (neighbor) => -givers.filter((giver) => giver === neighbor).length);
  return { to: pick(random, best), why: "gave most" };
}
