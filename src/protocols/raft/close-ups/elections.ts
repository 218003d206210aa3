/** Close-ups of the election timers, the vote count, two majorities, and two logs. */
import {
  figureMetric,
  majority,
  SECOND,
  valueColor,
  type Bar,
  type Card,
  type NodeId,
  type Token,
  type World,
} from "#sdk";
import type { RaftMessage } from "../messages.ts";
import { logIn, raftOf, serversOf } from "../selectors.ts";
import { nameOf, voteValue } from "../view.ts";

/** Shows how long each server will wait before it starts an election. */
export const timers = figureMetric("timers", (world) => {
  const servers = serversOf(world);
  const left = servers.map(({ timers }) => {
    const timer = timers.find(({ label }) => label === "electionTimeout");
    return timer ? Math.max(0, timer.time - world.time) / SECOND : null;
  });
  const longest = Math.max(1, ...servers.map((node) => raftOf(node)?.config.electionHigh ?? 0));
  const bars = servers.map(({ spec: { id: label }, status, stateName }, i): Bar => {
    const value = left[i] ?? null;
    if (value === null)
      return { label, value: 0, text: status === "up" ? "leader" : "down", state: "idle" };
    return {
      label,
      value,
      text: `${value.toFixed(1)} s`,
      tone: stateName === "follower" ? "follower" : "candidate",
    };
  });
  return {
    type: "bars",
    title: "Time left on each election timer",
    direction: "rows",
    max: longest / SECOND,
    bars,
  };
});

/** The most candidates that the vote count has room for. */
const MAX_CANDIDATES = 3;

/** Returns the servers whose votes for this candidate and term are on their way to it. */
function votesInFlight({ packets, nodes }: World, candidate: NodeId, term: number): NodeId[] {
  const voters = packets.values().flatMap(({ from, to, message: sent }) => {
    const message = sent as RaftMessage;
    const isVote = message.type === "RequestVoteReply" && message.voteGranted;
    return isVote && message.term === term && nodes[to]!.spec.id === candidate
      ? [nodes[from]!.spec.id]
      : [];
  });
  return [...new Set(voters)];
}

/** Shows a ballot box for each candidate in the newest term. A vote that hasn't reached its candidate is dashed. */
export const tally = figureMetric("tally", (world) => {
  const servers = serversOf(world);
  const running = servers.flatMap((node) => raftOf(node) ?? []);
  const term = Math.max(0, ...running.map(({ currentTerm }) => currentTerm));
  const voters = running.filter(({ currentTerm }) => currentTerm === term);
  const candidates = voters
    .filter(({ id, votedFor }) => votedFor === id)
    .slice(0, MAX_CANDIDATES)
    .toReversed();
  const needed = majority(servers.length);
  const votedTwice = (voter: NodeId) =>
    candidates.filter(({ granted }) => granted.includes(voter)).length > 1;
  const cards = candidates.map(({ id, granted }, i): Card => {
    const epoch = valueColor(voteValue(id));
    const uncounted = votesInFlight(world, id, term).filter((voter) => !granted.includes(voter));
    const leads = world.node(id).stateName === "leader";
    const tokens: Token[] = [
      ...granted.map((text): Token => ({
        text,
        epoch,
        ...(votedTwice(text) && { severity: "bad", state: "current" }),
      })),
      ...uncounted.map((voter): Token => ({ text: voter, epoch, state: "open" })),
    ];
    return {
      title: `For ${id}`,
      epoch,
      emblem: leads ? "crown" : "ballot-box-with-ballot",
      value: String(granted.length),
      tokens,
      tokensPerLine: needed,
      meter: { value: granted.length, max: servers.length, threshold: needed },
      ...(leads && { severity: "good", stamp: "wins" }),
      ...(i > 0 && { link: { sign: "vs." } }),
    };
  });
  const empty: Card = { title: "No candidate", emblem: "ballot-box-with-ballot", state: "open" };
  const twice = servers.map(({ spec }) => spec.id).find(votedTwice);
  const isSplit =
    cards.length > 1 &&
    cards.every(({ stamp }) => !stamp) &&
    candidates.flatMap(({ granted }) => granted).length === running.length;
  return {
    type: "cards",
    title: `Votes in term ${term}`,
    rows: [{ cards: cards.length > 0 ? cards : [empty] }],
    ...(isSplit && { below: "It’s a split vote.", severity: "warning" }),
    ...(twice !== undefined && { below: `${twice} voted twice!`, severity: "bad" }),
  };
});

/** Outlines a majority for each of two candidates. One that is short of votes borrows them from its rival. */
export const rivals = figureMetric("rivals", (world) => {
  const servers = serversOf(world);
  const pair = servers
    .flatMap((node) => raftOf(node) ?? [])
    .filter(({ id, votedFor }) => votedFor === id);
  if (pair.length !== 2) return null;
  return {
    type: "outlines",
    outlines: pair.map(({ granted }, i) => {
      const missing = Math.max(0, majority(servers.length) - granted.length);
      const borrowed = pair[1 - i]!.granted.toReversed().slice(0, missing);
      return {
        nodes: [...granted, ...borrowed],
        // The servers already show their votes.
        label: "",
        tone: i === 0 ? "write" : "read",
        incomplete: missing > 0,
      };
    }),
  };
});

/** Compares the last bookings in the first server's log with those in a log that differs from it. */
export const bookings = figureMetric("bookings", (world) => {
  const logs = serversOf(world).map((node) => ({
    label: node.spec.id,
    cards: logIn(node)
      .entries.filter(({ command }) => command.is === "operation")
      .slice(-2)
      .map(({ term, command }) => {
        const value = nameOf(command);
        return { title: `term ${term}`, value, epoch: valueColor(value) };
      }),
  }));
  const other = logs.find(({ cards }) => cards.at(-1)?.value !== logs[0]!.cards.at(-1)?.value);
  return { type: "cards", title: "Bookings in two logs", rows: [logs[0]!, other ?? logs[1]!] };
});
