/** What lessons on the store share: their nodes' looks, and why a choice of N, R and W cannot work. */
import { clientRenderer, type NodeRenderer, type Settings } from "#sdk";
import { quorumsOf } from "./state.ts";
import { replicaRenderer, viewMessage } from "./view.ts";
import { REPLICA } from "./selectors.ts";

export const dynamoRenderers: Readonly<Record<string, NodeRenderer>> = {
  [REPLICA]: replicaRenderer,
  client: clientRenderer(viewMessage),
};

/** Why nobody could ever be answered; null when they can. */
export function validateQuorums(settings: Settings): string | null {
  const { n, r, w } = quorumsOf(settings);
  const servers = Number(settings.parameters["servers"]);
  if (n > servers)
    return `a key can’t belong to N = ${n} nodes when there are only ${servers}; set servers first, or turn N down`;
  if (r > n)
    return `a read cannot wait for R = ${r} answers when a key belongs to N = ${n} nodes; turn R down first, or N up`;
  if (w > n)
    return `a write cannot wait for W = ${w} acknowledgements when a key belongs to N = ${n} nodes; turn W down first, or N up`;
  return null;
}
