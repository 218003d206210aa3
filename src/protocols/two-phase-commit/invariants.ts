/**
 * Checks the five conditions of atomic commitment (BHG §7.3, AC1 to AC5). A process is the coordinator or a
 * participant. It reaches a decision when it commits or aborts a transaction, even if only in memory.
 */
import {
  assuming,
  firstEventId,
  defineChecks,
  disksSurvive,
  withBoundedEntry,
  SECOND,
  violated,
  anyFault,
  checkedUnless,
  formatSeconds,
  HOLDS,
  maxLatency,
  MILLISECOND,
  notChecked,
  listOf,
  type EventId,
  type LogEvents,
  type Micros,
  type Monitor,
  type NodeId,
  type StepView,
  type CheckResult,
  type World,
} from "#sdk";
import { invariantInfo, verdicts } from "./text.ts";
import type { CommitMessage, Decision, Tx, Yes } from "./messages.ts";
import {
  coordinatorIn,
  isFault,
  participantIn,
  participantsOf,
  positionsOf,
  preparedOf,
  timingFault,
  type Position,
} from "./selectors.ts";

const { defineInvariant, defineMonitor } = defineChecks<LogEvents, CommitMessage>();

/** How many transactions the checks keep, which is far more than are ever open at the same time. */
const REMEMBERED = 96;

/** A decision, with the process and the event that made it. */
interface Reached {
  readonly process: NodeId;
  readonly decision: Decision;
  readonly event: EventId;
}

/** Returns every decision that the step's process has made so far. */
function reached(step: StepView): readonly (Reached & { readonly tx: Tx })[] {
  const process = step.node?.spec.id ?? "";
  return positionsOf(step).flatMap(({ tx, decision }) =>
    decision === null ? [] : [{ tx, process, decision, event: firstEventId(step) }],
  );
}

function formatDecision(decision: Decision): string {
  return decision === "commit" ? "committed" : "aborted";
}

interface Decisions {
  /** The decisions on each transaction, including both decisions of a process that reversed its own. */
  readonly byTx: ReadonlyMap<Tx, readonly Reached[]>;
  /** Each process's positions after its last step. */
  readonly positions: Readonly<Record<NodeId, readonly Position[]>>;
}

/** Discards old transactions, except those in `positions`, because a process may still decide them. */
function withoutOld<V>(all: ReadonlyMap<Tx, V>, positions: readonly Position[]): Map<Tx, V> {
  const listed = new Set(positions.map(({ tx }) => tx));
  return new Map([...all].filter(([tx], i) => i >= all.size - REMEMBERED || listed.has(tx)));
}

/** All processes that reach a decision reach the same one. */
export const sameDecision = defineInvariant<Decisions>({
  ...invariantInfo.sameDecision,
  start: () => ({ byTx: new Map(), positions: {} }),
  step(state, step) {
    const own = positionsOf(step);
    if (own.length === 0) return state;
    let next = state.byTx;
    for (const entry of reached(step)) {
      const { tx, process, decision } = entry;
      const before = next.get(tx) ?? [];
      if (before.some((one) => one.process === process && one.decision === decision)) continue;
      next = new Map(next).set(tx, [...before, entry]);
      // A process that contradicts itself violates AC2 instead.
      const other = before.find((one) => one.process !== process && one.decision !== decision);
      if (!other) continue;
      const [did, didNot] = decision === "commit" ? [entry, other] : [other, entry];
      return violated({
        ...verdicts.notAtomic(did.process, tx, didNot.process),
        nodes: [did.process, didNot.process],
        events: [other.event, entry.event],
      });
    }
    const positions = { ...state.positions, [step.node!.spec.id]: own };
    const grew = next.size > Math.max(REMEMBERED, state.byTx.size);
    return { byTx: grew ? withoutOld(next, Object.values(positions).flat()) : next, positions };
  },
});

/**
 * A process cannot reverse its decision after it has reached one. The check keeps a separate history for each process,
 * so a busy process can't evict another's decisions.
 */
const decisionStands = defineInvariant<ReadonlyMap<NodeId, ReadonlyMap<Tx, Reached>>>({
  ...invariantInfo.decisionStands,
  start: () => new Map(),
  step(decided, step) {
    let next = decided;
    for (const entry of reached(step)) {
      const { tx, process, decision } = entry;
      const own = next.get(process) ?? new Map<Tx, Reached>();
      const before = own.get(tx);
      if (!before)
        next = new Map(next).set(process, withoutOld(own, positionsOf(step)).set(tx, entry));
      else if (before.decision !== decision)
        return violated({
          ...verdicts.reversed(
            process,
            tx,
            formatDecision(before.decision),
            formatDecision(decision),
          ),
          nodes: [process],
          events: [before.event, entry.event],
        });
    }
    return next;
  },
});

/** The participants that have sent a yes vote for each transaction. */
type Votes = ReadonlyMap<Tx, readonly NodeId[]>;

function withVote(votes: Votes, { tx }: Yes, { node }: { readonly node: NodeId }): Votes {
  const voters = votes.get(tx) ?? [];
  return voters.includes(node) ? votes : withBoundedEntry(votes, tx, [...voters, node], REMEMBERED);
}

/** The Commit decision can only be reached if all processes voted Yes. */
const commitNeedsAll = defineInvariant<Votes>({
  ...invariantInfo.commitNeedsAll,
  start: () => new Map(),
  on: { send: { Yes: withVote } },
  step(votes, step, world) {
    for (const { tx, process, decision, event } of reached(step)) {
      const voters = votes.get(tx);
      // A transaction that was discarded has already been checked.
      if (decision !== "commit" || (voters === undefined && votes.size >= REMEMBERED)) continue;
      const missing = participantsOf(world).filter((participant) => !voters?.includes(participant));
      if (missing.length > 0)
        return violated({
          ...verdicts.vetoIgnored(process, tx, listOf(missing)),
          nodes: [process, ...missing],
          events: [event],
        });
    }
    return votes;
  },
});

interface Reasons {
  readonly votes: Votes;
  /** For each open transaction, whether it has run without any fault. */
  readonly healthy: ReadonlyMap<Tx, boolean>;
}

/** If there are no failures and all processes voted Yes, then the decision will be to Commit. */
const noNeedlessAbort = defineInvariant<Reasons>({
  ...invariantInfo.noNeedlessAbort,
  start: () => ({ votes: new Map(), healthy: new Map() }),
  on: {
    send: {
      Yes: (state, yes, event) => ({ ...state, votes: withVote(state.votes, yes, event) }),
    },
  },
  step(state, step, world) {
    const { votes } = state;
    let { healthy } = state;
    if ([...healthy.values()].some(Boolean) && (isFault(step) || timingFault(world) !== null))
      healthy = new Map([...healthy.keys()].map((tx) => [tx, false]));
    for (const { tx, decision } of coordinatorIn(step.node) ? positionsOf(step) : []) {
      const wasHealthy = healthy.get(tx);
      if (decision === null) {
        if (wasHealthy === undefined)
          healthy = new Map(healthy).set(tx, timingFault(world) === null && !isFault(step));
        continue;
      }
      if (wasHealthy === undefined) continue;
      healthy = new Map([...healthy].filter(([key]) => key !== tx));
      const all = participantsOf(world).every((participant) =>
        votes.get(tx)?.includes(participant),
      );
      if (decision === "abort" && wasHealthy && all)
        return violated({
          ...verdicts.needlessAbort(tx),
          nodes: [step.node!.spec.id],
          events: [firstEventId(step)],
        });
    }
    return healthy === state.healthy ? state : { votes, healthy };
  },
});

/** AC5's time limit is this long, plus `DELAYS` one-way message delays. */
const WITHIN: Micros = 4 * SECOND;
/** A decision takes only a few round trips, but competing backup coordinators need several attempts to back off. */
const DELAYS = 20;
/** `WITHIN` already allows for messages that take this long. */
const USUAL_DELAY: Micros = 200 * MILLISECOND;

function timeLimit({ network }: World): Micros {
  const delays = [...network.directions()].map(([from, to]) => {
    const { latency } = network.link(from, to)!.conditions;
    return latency.type === "exponential" ? latency.floor + 3 * latency.mean : maxLatency(latency);
  });
  return WITHIN + DELAYS * Math.max(0, Math.max(...delays) - USUAL_DELAY);
}

interface Progress {
  /** When the last fault ended. */
  readonly since: Micros;
  /** When each transaction first appeared. */
  readonly began: ReadonlyMap<Tx, Micros>;
  readonly result: CheckResult;
}

/** Finds a running process that hasn't decided a transaction that began at or before `time`. */
function undecidedSince(time: Micros, began: Progress["began"], { nodes }: World) {
  for (const node of nodes) {
    const participant = participantIn(node);
    const tx = participant
      ? preparedOf(participant)[0]
      : coordinatorIn(node)?.transactions.find(({ decision }) => decision === null)?.tx;
    // A transaction that is no longer in `began` is older than all those that are.
    if (tx !== undefined && (began.get(tx) ?? 0) <= time) return { process: node.spec.id, tx };
  }
  return null;
}

/**
 * Creates the check of AC5: once failures are repaired and there are no new ones, all processes reach a decision.
 *
 * @param faultOf - Describes a failure that isn't repaired yet, or returns null.
 */
export function eventuallyDecides(faultOf: (world: World) => string | null): Monitor {
  const monitor = defineMonitor<Progress>({
    ...invariantInfo.eventuallyDecides,
    start: () => ({ since: 0, began: new Map(), result: HOLDS }),
    step(state, step, world) {
      if (state.result.verdict === "violated") return state;
      const { time } = world;
      const fault = faultOf(world);
      const since = fault !== null || isFault(step) ? time : state.since;
      let { began } = state;
      for (const { tx } of positionsOf(step))
        if (!began.has(tx)) began = withBoundedEntry(began, tx, time, REMEMBERED);

      const waiting = undecidedSince(time - WITHIN, began, world);
      let result = fault === null ? HOLDS : notChecked(fault);
      if (waiting) {
        const { process, tx } = waiting;
        const deadline = Math.max(since, began.get(tx) ?? 0) + timeLimit(world);
        const evidence = { nodes: [process], events: [firstEventId(step)] };
        result =
          time >= deadline
            ? violated({ ...verdicts.undecided(process, tx, since), ...evidence }).result
            : notChecked(
                fault ?? `the processes have until ${formatSeconds(deadline)} to decide`,
                `${process} hasn’t decided T${tx}.`,
              );
      }
      if (result.expert === state.result.expert) result = state.result;
      const isSame = since === state.since && began === state.began && result === state.result;
      return isSame ? state : { since, began, result };
    },
    check: ({ result }) => result,
  });
  return assuming(monitor, disksSurvive);
}

/** AC1 to AC4, in the order of the book. They're guaranteed only while logs survive crashes. */
export const decisionRules: readonly Monitor[] = [
  sameDecision,
  decisionStands,
  commitNeedsAll,
  checkedUnless(noNeedlessAbort, timingFault),
].map((monitor: Monitor) => assuming(monitor, disksSurvive));

/** All five conditions. Two-phase commit reaches a decision however long messages take. */
export const atomicCommitment: readonly Monitor[] = [...decisionRules, eventuallyDecides(anyFault)];
