/** The invariants of Raft's elections. */
import {
  firstEventId,
  defineChecks,
  disksSurvive,
  withoutEntry,
  listOf,
  majority,
  readClock,
  readMonotonic,
  SECOND,
  timersFire,
  violated,
  notChecked,
  type EventId,
  type Micros,
  type NodeId,
  type NodeState,
  type StepView,
  type Violation,
  type World,
  type Monitor,
} from "#sdk";
import { invariantInfo, verdicts } from "../text.ts";
import type { RaftContext } from "../state.ts";
import { became, raftBefore, raftOf, SERVER } from "../selectors.ts";

const { defineInvariant } = defineChecks();

// ── Election Safety ───────────────────────────────────────────────────────────────────────────────────────────

/** The first leader that was elected in each term. */
type Leaders = ReadonlyMap<number, { readonly node: NodeId; readonly event: EventId }>;

/** Election Safety (Figure 3): at most one leader is elected in a term, even at different times. */
export const electionSafety = defineInvariant<Leaders>({
  ...invariantInfo.electionSafety,
  assumes: [disksSurvive],
  start: () => new Map(),
  step(leaders, step) {
    const event = became(step, "leader");
    const raft = event === 0 ? null : raftOf(step.node);
    if (!raft) return leaders;
    const { id, currentTerm: term } = raft;
    const first = leaders.get(term);
    if (!first) return new Map(leaders).set(term, { node: id, event });
    if (first.node === id) return leaders;
    return violated({
      ...verdicts.twoLeaders(first.node, id, term),
      nodes: [first.node, id],
      events: [first.event, event],
    });
  },
});

// ── A leader has a quorum ─────────────────────────────────────────────────────────────────────────────────────

/** The messages with which a follower replies to its leader. */
const FOLLOWER_REPLIES: ReadonlySet<string> = new Set([
  "AppendEntriesReply",
  "InstallSnapshotReply",
]);

/** How long a leader gets to step down after the user stops holding its timers. */
const SETTLE_TIME = 10 * SECOND;

/**
 * For each leader, by node index: when the invariant started watching it, and when each peer last replied, in simulated
 * µs.
 */
type WatchedLeaders = readonly ({
  readonly since: Micros;
  readonly heard: readonly Micros[];
} | null)[];

/**
 * CheckQuorum's guarantee: a leader steps down if it hasn't heard from a majority for two quorum checks on its own
 * clock. This is checked only when the leader takes a step, so time that it spends paused doesn't count against it.
 */
const quorumIsHeard = defineInvariant<WatchedLeaders>({
  ...invariantInfo.leaderHasQuorum,
  assumes: [timersFire(SETTLE_TIME)],
  start: ({ nodes }) => nodes.map(() => null),
  on: {
    intervention: (leaders, { data: { what }, time }) =>
      ["pause", "resume", "slow", "drift"].includes(what.type)
        ? leaders.map((leader) => leader && { ...leader, since: time })
        : leaders,
  },
  step(leaders, step, world) {
    const { node } = step;
    if (node?.spec.kind !== SERVER) return leaders;
    const { id } = node.spec;
    const raft = node.stateName === "leader" ? raftOf(node) : null;
    const watched = leaders[node.index];
    if (!raft) return watched ? leaders.with(node.index, null) : leaders;
    // A paused leader can't step down, although a settings change still makes it take a step.
    if (node.status !== "up") return leaders;
    // A slow leader's quorum check may be queued behind other events.
    const slow = node.slow > 0 || node.busyUntil > world.time;
    if (!watched || slow || became(step, "leader") !== 0)
      return leaders.with(node.index, { since: world.time, heard: raft.peers.map(() => -1) });
    const answer = step.events.find(
      ({ type, data }) => type === "deliver" && FOLLOWER_REPLIES.has(data.message.type),
    );
    if (answer) {
      const heard = watched.heard.with(raft.peers.indexOf(answer.peer!), world.time);
      return leaders.with(node.index, { since: watched.since, heard });
    }
    const quorum = majority(raft.peers.length + 1) - 1;
    // Allow two quorum checks plus one heartbeat interval, on the leader's own clock.
    const timeout = 2 * raft.config.electionLow + raft.config.heartbeat;
    let recent = 0;
    for (const time of watched.heard)
      if (
        localSpan(node, Math.max(watched.since, time), world.time) <= timeout &&
        ++recent >= quorum
      )
        return leaders;
    const last = Math.max(watched.since, watched.heard.toSorted((a, b) => b - a)[quorum - 1]!);
    return violated({
      ...verdicts.leaderWithoutQuorum(id, last, raft.currentTerm),
      nodes: [id],
      events: [firstEventId(step)],
    });
  },
});

/** A paused or slow leader can't run its quorum check on time, so the invariant isn't checked while there is one. */
export const leaderHasQuorum: Monitor = {
  ...quorumIsHeard,
  check(state, world) {
    const result = quorumIsHeard.check(state, world);
    if (result.verdict !== "holds") return result;
    for (const { spec, stateName, status, slow } of world.nodes)
      if ((status === "paused" || (status === "up" && slow > 0)) && stateName === "leader")
        return notChecked(`the leader ${spec.id} is ${status === "paused" ? "paused" : "slow"}`);
    return result;
  },
};

/** Returns how far the node's clock advances between two simulated times, at its current rate. */
function localSpan({ clock }: NodeState, from: Micros, to: Micros): Micros {
  return readClock(clock, to) - readClock(clock, from);
}

// ── A healthy leader is not deposed ───────────────────────────────────────────────────────────────────────────

interface Contact {
  readonly leader: NodeId;
  readonly term: number;
  /** The simulated time since which the server has heard from this leader without a gap. */
  readonly since: Micros;
}

type Contacts = ReadonlyMap<NodeId, Contact>;

/**
 * PreVote's guarantee: a server that was partitioned or paused doesn't depose a healthy leader. It's checked whenever a
 * candidate enters a new term. A leader is healthy if a majority, counting the leader but not the candidate, has been
 * in contact with it for as long as a pre-vote can take.
 */
export const healthyLeaderStays = defineInvariant<Contacts>({
  ...invariantInfo.healthyLeaderStays,
  start: () => new Map(),
  step(contacts, step, world) {
    const { node } = step;
    if (node?.spec.kind !== SERVER) return contacts;
    const { id } = node.spec;
    const [before, raft] = [raftBefore(step), raftOf(node)];
    // After a split vote, a candidate enters the next term without a state change, so compare the terms.
    if (raft && raft.currentTerm > (before?.currentTerm ?? 0) && node.stateName === "candidate")
      return checkCandidate(withoutEntry(contacts, id), step, world, raft);
    const old = contacts.get(id);
    const contact = updateContact(old, before, raft, world.time);
    if (contact === old) return contacts;
    return contact ? new Map(contacts).set(id, contact) : withoutEntry(contacts, id);
  },
});

/**
 * Returns a server's contact with its leader. The contact continues as long as every gap between messages is shorter
 * than the minimum election timeout.
 */
function updateContact(
  old: Contact | undefined,
  before: RaftContext | null,
  raft: RaftContext | null,
  now: Micros,
): Contact | undefined {
  if (!raft || raft.leader === null) return undefined;
  const same = old !== undefined && old.leader === raft.leader && old.term === raft.currentTerm;
  if (raft.leader === raft.id)
    return same ? old : { leader: raft.id, term: raft.currentTerm, since: now };
  if (raft.lastHeard === null) return undefined;
  if (same && before?.lastHeard === raft.lastHeard) return old;
  const gap =
    before?.lastHeard == null ? Number.POSITIVE_INFINITY : raft.lastHeard - before.lastHeard;
  return same && gap < raft.config.electionLow
    ? old
    : { leader: raft.leader, term: raft.currentTerm, since: now };
}

function checkCandidate(
  contacts: Contacts,
  step: StepView,
  world: World,
  raft: RaftContext,
): Contacts | Violation {
  const { id } = raft;
  for (const leader of world.nodes) {
    const leading = leader.stateName === "leader" && leader.status === "up" ? raftOf(leader) : null;
    if (!leading || leading.id === id || leading.currentTerm >= raft.currentTerm) continue;
    // A pre-vote lasts for at most one election timeout, on a clock that may run slow.
    const window = 2 * raft.config.electionHigh;
    const inContact = world.nodes.filter((node) => {
      const contact = contacts.get(node.spec.id);
      const server = raftOf(node);
      if (!server || node.status !== "up") return false;
      if (contact?.leader !== leading.id || contact.term !== leading.currentTerm) return false;
      const fresh =
        server.leader === server.id ||
        (server.lastHeard !== null &&
          readMonotonic(node.clock, world.time) - server.lastHeard < server.config.electionLow);
      return fresh && world.time - contact.since >= window;
    });
    if (inContact.length < majority(raft.peers.length + 1)) continue;
    const names = inContact.map((node) => node.spec.id);
    return violated({
      ...verdicts.leaderDeposed(id, raft.currentTerm, listOf(names), leading),
      nodes: [id, leading.id],
      events: [became(step, "candidate") || firstEventId(step)],
    });
  }
  return contacts;
}
