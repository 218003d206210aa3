/** Figures that show which configuration each server uses, and whether each leader has a majority of its own. */
import {
  isVoter,
  lastIndex,
  majority,
  figureMetric,
  termAt,
  type Configuration,
  type NodeState,
  type Outline,
  type TableCell,
  type TableRow,
  type World,
} from "#sdk";
import type { RaftContext } from "./state.ts";
import { logIn, raftOf, serversOf } from "./selectors.ts";

/** Draws a row for each configuration in use, with the servers that use it and the voters that have stored it. */
export const members = figureMetric("members", (world) => ({
  type: "table",
  title: "Configurations in use",
  rows: usersOf(world).flatMap((users) => {
    const { members: list, log } = users[0]!;
    const term = termAt(log, list.index);
    const seat = (peer: NodeState): TableCell => {
      const stored = list.index === 0 || termAt(logIn(peer), list.index) === term;
      const state = peer.status === "crashed" ? "gone" : stored ? null : "open";
      return {
        text: peer.spec.id,
        ...(list.index > 0 && term !== null && { epoch: term }),
        ...(state && { state }),
      };
    };
    return listsIn(list.configuration).map(({ name, voters }, i): TableRow => ({
      label: i === 0 ? users.map(({ id }) => id).join(" ") : "and",
      cells: serversOf(world).map((peer) => (voters.includes(peer.spec.id) ? seat(peer) : null)),
      ...(name && { note: name }),
    }));
  }),
  below: "A filled box has stored that configuration.",
}));

/** Groups the voters and leaders by the configuration that they use, oldest first. */
function usersOf(world: World): readonly (readonly RaftContext[])[] {
  const groups = new Map<string, RaftContext[]>();
  for (const server of serversOf(world)) {
    const raft = raftOf(server);
    if (!raft || !(server.stateName === "leader" || isVoter(raft.members.configuration, raft.id)))
      continue;
    const { index } = raft.members;
    const name = `${index} ${termAt(raft.log, index)}`;
    groups.set(name, [...(groups.get(name) ?? []), raft]);
  }
  return [...groups.values()].toSorted(([a], [b]) => a!.members.index - b!.members.index);
}

interface List {
  /** Either `old` or `new` in a joint configuration, and otherwise null. */
  readonly name: string | null;
  readonly voters: readonly string[];
}

function listsIn({ voters, outgoing }: Configuration): readonly List[] {
  return outgoing.length === 0
    ? [{ name: null, voters }]
    : [
        { name: "old", voters: outgoing },
        { name: "new", voters },
      ];
}

/** Outlines the voters that support each leader, counted against that leader’s own configuration. */
export const majorities = figureMetric("majorities", (world) => ({
  type: "outlines",
  outlines: serversOf(world)
    .flatMap((server) => (server.stateName === "leader" ? (raftOf(server) ?? []) : []))
    .toSorted((a, b) => a.currentTerm - b.currentTerm)
    .flatMap((leader) => listsIn(leader.members.configuration).map((list) => ({ leader, ...list })))
    .map(({ leader, name, voters }, i, all): Outline => {
      const nodes = voters.filter((peer) => supports(peer, leader));
      return {
        nodes,
        label: `${name ?? leader.id}: ${nodes.length} of ${voters.length}`,
        // The colors alternate from the oldest leader’s term, so its successor keeps its color when it steps down.
        tone: (all[0]!.leader.currentTerm + i) % 2 === 1 ? "write" : "read",
        incomplete: nodes.length < majority(voters.length),
      };
    }),
}));

/** Returns whether a server has the leader’s whole log or, until the leader’s first commit, whether it voted for it. */
function supports(peer: string, leader: RaftContext): boolean {
  const { id, log, commitIndex, currentTerm, granted, matchIndex } = leader;
  if (termAt(log, commitIndex) !== currentTerm) return granted.includes(peer);
  return peer === id || (matchIndex[peer] ?? 0) >= lastIndex(log);
}
