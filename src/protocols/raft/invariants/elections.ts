/** What must hold of Raft's elections, each folded incrementally over the run. */
import {
  firstEventId,
  defineChecks,
  disksSurvive,
  withoutEntry,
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

/** Who was elected first in each term. */
type Leaders = ReadonlyMap<number, { readonly node: NodeId; readonly event: EventId }>;

/** Figure 3, Election Safety: at most one leader can be elected in a given term. Over the whole run, not only at once. */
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

// ── A leader leads a majority ─────────────────────────────────────────────────────────────────────────────────

/** By these a follower answers its leader. */
const PROGRESS: ReadonlySet<string> = new Set(["AppendEntriesReply", "InstallSnapshotReply"]);

/** A leader whose timers have been released steps down within this time, if it must. */
const CATCHES_UP = 10 * SECOND;

/** By a leader's place among the nodes: since when it has been watched, and when each of its peers answered last (simulated µs). */
type Leading = readonly ({ readonly since: Micros; readonly heard: readonly Micros[] } | null)[];

/**
 * What CheckQuorum is for: a leader that has heard no majority for two quorum checks of its own clock does not stay.
 * Measured when the leader acts, so that a paused process is not blamed for what it slept through.
 */
const quorumIsHeard = defineInvariant<Leading>({
  ...invariantInfo.leaderHasQuorum,
  assumes: [timersFire(CATCHES_UP)],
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
    // Asleep it cannot step down, though a turned knob reaches it.
    if (node.status !== "up") return leaders;
    // The quorum check of a slow leader waits for its turn.
    const slow = node.slow > 0 || node.busyUntil > world.time;
    if (!watched || slow || became(step, "leader") !== 0)
      return leaders.with(node.index, { since: world.time, heard: raft.peers.map(() => -1) });
    const answer = step.events.find(
      ({ type, data }) => type === "deliver" && PROGRESS.has(data.message.type),
    );
    if (answer) {
      const heard = watched.heard.with(raft.peers.indexOf(answer.peer!), world.time);
      return leaders.with(node.index, { since: watched.since, heard });
    }
    const quorum = majority(raft.peers.length + 1) - 1;
    // Two checks and a heartbeat of slack, by the leader's own clock.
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

/** How much the node's clock has moved between two simulated times, at its present rate. */
function localSpan({ clock }: NodeState, from: Micros, to: Micros): Micros {
  return readClock(clock, to) - readClock(clock, from);
}

// ── A healthy leader is not deposed ───────────────────────────────────────────────────────────────────────────

interface Touch {
  readonly leader: NodeId;
  readonly term: number;
  /** Simulated time from which on it has heard that leader without a gap. */
  readonly since: Micros;
}

type Touches = ReadonlyMap<NodeId, Touch>;

/**
 * What PreVote is for: a server that was cut off, or woke up late, does not depose a leader that a majority has heard
 * without a gap. Whenever a server enters a new term as candidate: is there a leader with a majority, itself
 * included and the candidate not, that has been in touch for as long as a poll can take?
 */
export const healthyLeaderStays = defineInvariant<Touches>({
  ...invariantInfo.healthyLeaderStays,
  start: () => new Map(),
  step(touches, step, world) {
    const { node } = step;
    if (node?.spec.kind !== SERVER) return touches;
    const { id } = node.spec;
    const [before, raft] = [raftBefore(step), raftOf(node)];
    // After a split vote a candidate enters the next term without becoming one.
    if (raft && raft.currentTerm > (before?.currentTerm ?? 0) && node.stateName === "candidate")
      return checkCandidate(withoutEntry(touches, id), step, world, raft);
    const old = touches.get(id);
    const touch = touchOf(old, before, raft, world.time);
    if (touch === old) return touches;
    return touch ? new Map(touches).set(id, touch) : withoutEntry(touches, id);
  },
});

/** Goes on while the follower hears the same leader again before the least election timeout is over. */
function touchOf(
  old: Touch | undefined,
  before: RaftContext | null,
  raft: RaftContext | null,
  now: Micros,
): Touch | undefined {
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
  touches: Touches,
  step: StepView,
  world: World,
  raft: RaftContext,
): Touches | Violation {
  const { id } = raft;
  for (const leader of world.nodes) {
    const leading = leader.stateName === "leader" && leader.status === "up" ? raftOf(leader) : null;
    if (!leading || leading.id === id || leading.currentTerm >= raft.currentTerm) continue;
    // A poll lasts at most one election timeout of a clock that may run slow.
    const window = 2 * raft.config.electionHigh;
    const inTouch = world.nodes.filter((node) => {
      const touch = touches.get(node.spec.id);
      const server = raftOf(node);
      if (!server || node.status !== "up") return false;
      if (touch?.leader !== leading.id || touch.term !== leading.currentTerm) return false;
      const fresh =
        server.leader === server.id ||
        (server.lastHeard !== null &&
          readMonotonic(node.clock, world.time) - server.lastHeard < server.config.electionLow);
      return fresh && world.time - touch.since >= window;
    });
    if (inTouch.length < majority(raft.peers.length + 1)) continue;
    const names = inTouch.map((node) => node.spec.id);
    return violated({
      ...verdicts.leaderDeposed(id, raft.currentTerm, names.join(", "), leading),
      nodes: [id, leading.id],
      events: [became(step, "candidate") || firstEventId(step)],
    });
  }
  return touches;
}
