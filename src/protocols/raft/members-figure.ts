/** By which list of members each server goes, and which majorities the leaders have by theirs. */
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

/** A row of seats for each list of members that is in use: who votes by it, and who has stored it. */
export const members = figureMetric("members", (world) => ({
  type: "table",
  title: "Who goes by which list of members",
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
  below: "Filled: has stored this list.",
}));

/** The servers that count votes by the same list, the oldest list first. */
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
  /** Which one it is, where two count; else null. */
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

/** Around each leader those who have elected it, or have stored all that it has; counted by its own list. */
export const majorities = figureMetric("majorities", (world) => ({
  type: "outlines",
  outlines: serversOf(world)
    .flatMap((server) => (server.stateName === "leader" ? (raftOf(server) ?? []) : []))
    .toSorted((a, b) => a.currentTerm - b.currentTerm)
    .flatMap((leader) => listsIn(leader.members.configuration).map((list) => ({ leader, ...list })))
    .map(({ leader, name, voters }, i): Outline => {
      const nodes = voters.filter((peer) => supports(peer, leader));
      return {
        nodes,
        label: `${name ?? leader.id}: ${nodes.length} of ${voters.length}`,
        tone: i === 0 ? "write" : "read",
        incomplete: nodes.length < majority(voters.length),
      };
    }),
}));

/** Its voters count until it has committed an entry of its own. */
function supports(peer: string, leader: RaftContext): boolean {
  const { id, log, commitIndex, currentTerm, granted, matchIndex } = leader;
  if (termAt(log, commitIndex) !== currentTerm) return granted.includes(peer);
  return peer === id || (matchIndex[peer] ?? 0) >= lastIndex(log);
}
