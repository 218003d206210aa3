/** Gives invariants, metrics, and presets a global view of the peers, which no peer has itself. */
import { nodeSelectors, type NodeId, type NodeState, type World } from "#sdk";
import type { Chain } from "./chain.ts";
import type { PeerContext } from "./peer.ts";
import type { ShopContext } from "./shop.ts";

export const MINER = "miner";
export const SHOP = "shop";
export const ATTACKER = "attacker";

export const shops = nodeSelectors<ShopContext>(SHOP);

/** Returns the chain in a peer's state, or null if the peer is down. */
export function chainIn(state: unknown): Chain | null {
  return (state as { readonly context: PeerContext } | undefined)?.context.chain ?? null;
}

/** Returns whether a node follows the protocol. Only the attacker doesn't. */
export function isHonest({ spec }: NodeState): boolean {
  return spec.kind !== ATTACKER;
}

/** Returns each honest peer that hasn't crashed, with its chain. */
export function honestChains({ nodes }: World): readonly { id: NodeId; chain: Chain }[] {
  return nodes.flatMap((node) => {
    const chain = isHonest(node) ? chainIn(node.state) : null;
    return chain ? [{ id: node.spec.id, chain }] : [];
  });
}
