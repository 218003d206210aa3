/**
 * Two networks in which a majority is fully connected, but Raft can't keep a working leader without PreVote and
 * CheckQuorum (Howard & Abraham 2020, "Raft does not guarantee liveness in the face of network faults"). The server
 * numbers are the article's, and the current leader takes the place of the article's leader.
 */
import type { NodeId, World } from "#sdk";
import { leaderOf, SERVER } from "../../protocols/raft/selectors.ts";

type Pair = readonly [NodeId, NodeId];

function serversOf(world: World): NodeId[] {
  return world.nodes.filter(({ spec }) => spec.kind === SERVER).map(({ spec }) => spec.id);
}

/**
 * Returns the script lines that leave every node but `dead` running and cut all links between servers except `links`.
 * Clients can still reach every server.
 */
function onlyLinks(world: World, links: readonly Pair[], dead: NodeId | null): string[] {
  const servers = serversOf(world).filter((id) => id !== dead);
  const isConnected = (a: NodeId, b: NodeId): boolean =>
    links.some(([one, other]) => (one === a && other === b) || (one === b && other === a));
  return [
    "heal",
    ...world.nodes.flatMap(({ spec: { id }, status }) => {
      if (id === dead) return status === "crashed" ? [] : [`crash ${id}`];
      return status === "crashed" ? [`restart ${id}`] : status === "paused" ? [`resume ${id}`] : [];
    }),
    ...servers.flatMap((a, i) =>
      servers.slice(i + 1).flatMap((b) => (isConnected(a, b) ? [] : [`cut ${a}-${b}`])),
    ),
  ];
}

/** Only the links 1-2, 1-3, 2-3, 4-2, and 5-3 work, and server 3 is the leader. */
export function partialPartition(world: World): readonly string[] {
  const leader = leaderOf(world);
  const others = serversOf(world).filter((id) => id !== leader);
  if (leader === null || others.length !== 4) return [];
  const [one, two, four, five] = others as [NodeId, NodeId, NodeId, NodeId];
  return [
    "rule pre-vote off",
    "rule check-quorum off",
    ...onlyLinks(
      world,
      [
        [one, two],
        [one, leader],
        [two, leader],
        [four, two],
        [five, leader],
      ],
      null,
    ),
  ];
}

/** Server 5 is down, only the links 1-2, 1-3, 2-3, and 4-2 work, and server 4 is the leader. */
export function strandedLeader(world: World): readonly string[] {
  const leader = leaderOf(world);
  const others = serversOf(world).filter((id) => id !== leader);
  if (leader === null || others.length !== 4) return [];
  const down = others.find((id) => world.node(id).status === "crashed");
  const five = down ?? others[3]!;
  const [one, two, three] = others.filter((id) => id !== five) as [NodeId, NodeId, NodeId];
  return [
    "rule pre-vote on",
    "rule check-quorum off",
    ...onlyLinks(
      world,
      [
        [one, two],
        [one, three],
        [two, three],
        [leader, two],
      ],
      five,
    ),
  ];
}
