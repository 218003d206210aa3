/** What onlookers (judges, meters, set-ups) may see of peers. Nobody among them sees all chains at once. */
import { nodeSelectors, type NodeId, type NodeState, type World } from "#sdk";
import type { Chain } from "./chain.ts";
import type { PeerContext } from "./peer.ts";
import type { ShopContext } from "./shop.ts";

export const MINER = "miner";
export const SHOP = "shop";
export const ATTACKER = "attacker";

export const shops = nodeSelectors<ShopContext>(SHOP);

/** What a peer follows, from a state of it; null when it has none. */
export function chainIn(state: unknown): Chain | null {
  return (state as { readonly context: PeerContext } | undefined)?.context.chain ?? null;
}

/** Whether what the node does is Nakamoto's protocol: all but the attacker. */
export function isHonest({ spec }: NodeState): boolean {
  return spec.kind !== ATTACKER;
}

/** Honest peers that are not down, each with the chain that it follows. */
export function honestChains({ nodes }: World): readonly { id: NodeId; chain: Chain }[] {
  return nodes.flatMap((node) => {
    const chain = isHonest(node) ? chainIn(node.state) : null;
    return chain ? [{ id: node.spec.id, chain }] : [];
  });
}
