/** Close-ups of committing, voting, the consistency check, and a follower that catches up. */
import {
  lastIndex,
  lastTerm,
  figureMetric,
  majority,
  replicatedLog,
  type Card,
  type Cards,
  type NodeId,
  type Token,
  type VisualMetric,
  type World,
} from "#sdk";
import type { RaftMessage } from "../messages.ts";
import { logMatches, messageFor } from "../replication.ts";
import { leaderOf, logIn, raftOf, serversOf } from "../selectors.ts";
import type { RaftContext } from "../state.ts";
import { nameOf } from "../view.ts";

function leaderIn(world: World): RaftContext | null {
  const id = leaderOf(world);
  return id === null ? null : raftOf(world.node(id));
}

const noLeader = (title: string): Cards => ({
  type: "cards",
  title,
  rows: [{ cards: [{ emblem: "crown", state: "open", stamp: "no leader" }] }],
});

/** Returns a card with the servers that the leader knows have stored one of its entries. */
function copiesCard(leader: RaftContext, index: number, world: World): Card {
  const { id, log, matchIndex, commitIndex, currentTerm } = leader;
  const entry = replicatedLog.entryAt(log, index)!;
  const ids = serversOf(world).map(({ spec }) => spec.id);
  const holders = ids.filter((peer) => peer === id || (matchIndex[peer] ?? 0) >= index);
  const isStuck = entry.term < currentTerm && holders.length >= majority(ids.length);
  return {
    title: `term ${entry.term}`,
    epoch: entry.term,
    value: nameOf(entry.command),
    tokens: ids.map((text) => ({
      text,
      ...(holders.includes(text) ? { severity: "good" } : { state: "open" }),
    })),
    ...(index <= commitIndex
      ? { severity: "good", stamp: "committed" }
      : isStuck
        ? { severity: "warning", stamp: "old term" }
        : { stamp: "not yet" }),
  };
}

/** Shows the leader's count of the copies of its last write, and of its last entry if that one is later. */
export const copies = figureMetric("copies", (world) => {
  const leader = leaderIn(world);
  if (!leader || leader.log.entries.length === 0)
    return noLeader("Copies that the leader knows about");
  const { id, log, currentTerm } = leader;
  const write = log.entries.findLastIndex(
    ({ command }) => command.is === "operation" && command.operation.f === "write",
  );
  const indexes = new Set([...(write < 0 ? [] : [log.baseIndex + write + 1]), lastIndex(log)]);
  return {
    type: "cards",
    title: `Copies that ${id} knows about`,
    rows: [{ cards: [...indexes].map((index) => copiesCard(leader, index, world)) }],
    below: `${id} leads term ${currentTerm}.`,
  };
});

/** Shows the end of each running server’s log, and how each server has answered the one that is asking for votes. */
export const endings = figureMetric("endings", (world) => {
  const servers = serversOf(world).filter(({ status }) => status !== "crashed");
  const leader = leaderOf(world);
  const asking = ["candidate", "preCandidate"].flatMap((name) =>
    servers.filter(({ stateName }) => stateName === name),
  );
  const candidate = leader === null && asking[0] ? raftOf(asking[0]) : null;
  const cards = servers.map((node): Card => {
    const [{ id }, log] = [node.spec, logIn(node)];
    const epoch = lastTerm(log);
    const card: Card = {
      title: id,
      tokens: [{ text: `term ${epoch}`, epoch }, { text: `index ${lastIndex(log)}` }],
      tokensPerLine: 1,
    };
    if (id === leader) return { ...card, state: "current", tone: "leader", stamp: "leader" };
    if (id === candidate?.id)
      return { ...card, state: "current", tone: "candidate", stamp: "asks" };
    const voter = raftOf(node);
    const hasVoted =
      asking[0]?.stateName === "candidate" &&
      candidate !== null &&
      voter?.currentTerm === candidate.currentTerm &&
      voter.votedFor === candidate.id;
    if (hasVoted || candidate?.granted.includes(id))
      return { ...card, severity: "good", stamp: "yes" };
    return candidate?.refused.includes(id) ? { ...card, severity: "bad", stamp: "no" } : card;
  });
  return {
    type: "cards",
    title: "The last entry in each log",
    rows: [{ cards }],
  };
});

/** Compares the entry that the leader's message builds on with what the follower that is furthest behind has there. */
export const check = figureMetric("check", (world) => {
  const leader = leaderIn(world);
  const follower = serversOf(world)
    .flatMap((node) => raftOf(node) ?? [])
    .filter(({ id }) => id !== leader?.id)
    .toSorted(
      (a, b) =>
        lastIndex(a.log) - lastIndex(b.log) ||
        (leader?.nextIndex[a.id] ?? 0) - (leader?.nextIndex[b.id] ?? 0),
    )[0];
  const message = leader && follower && messageFor(leader, follower.id);
  if (!leader || !follower || message?.type !== "AppendEntries")
    return noLeader("The entry before the new ones");
  const { prevLogIndex, entries } = message;
  const cardOf = ({ id, log }: RaftContext): Card => {
    const [title, entry] = [`${id} has`, replicatedLog.entryAt(log, prevLogIndex)];
    if (!entry) return { title, value: "nothing", state: "open" };
    return {
      title,
      value: nameOf(entry.command),
      epoch: entry.term,
      tokens: [{ text: `term ${entry.term}`, epoch: entry.term }],
    };
  };
  const isOnItsWay = world.packets
    .values()
    .some(
      ({ to, message: sent }) =>
        world.nodes[to]!.spec.id === follower.id && (sent as RaftMessage).type === "AppendEntries",
    );
  const matches = logMatches(follower, message);
  const verdict: Card = isOnItsWay
    ? { link: { sign: "vs." } }
    : matches
      ? { link: { sign: "=" }, severity: "good", stamp: "accepts" }
      : { link: { sign: "≠" }, severity: "bad", stamp: "rejects" };
  const below = `Sent from index ${prevLogIndex + 1}: ${entries.map(({ command }) => nameOf(command)).join(", ")}`;
  return {
    type: "cards",
    title: `Does index ${prevLogIndex} match?`,
    rows: [{ cards: [cardOf(leader), { ...cardOf(follower), ...verdict }] }],
    ...(entries.length > 0 && { below }),
  };
});

/** The server that crashed last, the length of its log, and the entries that each message has added to it since. */
interface CatchUp {
  readonly id: NodeId;
  readonly length: number;
  readonly batches: readonly number[];
}

/** The most messages that the count has room for. */
const MAX_BATCHES = 6;

/** Counts the messages that have extended the log of the server that crashed last. */
export const catchUp: VisualMetric<CatchUp | null> = {
  id: "catch-up",
  current: true,
  start: () => null,
  observe(known, { node }) {
    if (node?.spec.kind !== "server") return known;
    const [{ id }, length] = [node.spec, lastIndex(logIn(node))];
    if (node.status === "crashed") return { id, length, batches: [] };
    return known?.id === id && length > known.length && known.batches.length < MAX_BATCHES
      ? { id, length, batches: [...known.batches, length - known.length] }
      : known;
  },
  read: () => [],
  figure(known) {
    if (!known) return null;
    const { id, batches } = known;
    const tokens = batches.map((count): Token => ({ text: `+${count}`, tone: "leader" }));
    const cards: Card[] = [
      { title: "Entries in each", tokens: tokens[0] ? tokens : [{ text: "…", state: "open" }] },
      { title: "Messages", value: String(batches.length), link: { sign: "to" } },
    ];
    return { type: "cards", title: `What it takes to catch ${id} up`, rows: [{ cards }] };
  },
};
