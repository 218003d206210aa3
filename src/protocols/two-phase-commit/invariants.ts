/**
 * What atomic commitment is (BHG §7.3, AC1 to AC5), each condition folded incrementally over the run. A process is the
 * coordinator or a participant; it reaches a decision when it commits or aborts a transaction, in its log or, where a rule
 * is off, in its memory.
 */
import {
  assuming,
  firstEventId,
  defineChecks,
  disksSurvive,
  withBoundedEntry,
  SECOND,
  violated,
  type EventId,
  type LogEvents,
  type Micros,
  type Monitor,
  type NodeId,
  type StepView,
} from "#sdk";
import { invariantInfo, verdicts } from "./text.ts";
import type { CommitMessage, Decision, Tx, Yes } from "./messages.ts";
import {
  coordinatorIn,
  isFault,
  faultless,
  participantIn,
  participantsOf,
  positionsOf,
  preparedOf,
} from "./selectors.ts";

const { defineInvariant } = defineChecks<LogEvents, CommitMessage>();

/** So many transactions are remembered: far more than are ever open at once. */
const REMEMBERED = 96;

/** A decision, where and when. */
interface Reached {
  readonly process: NodeId;
  readonly decision: Decision;
  readonly event: EventId;
}

/** What a step reaches: every decision that a process has taken, as it stands after the step. */
function reached(step: StepView): readonly (Reached & { readonly tx: Tx })[] {
  const process = step.node?.spec.id ?? "";
  return positionsOf(step).flatMap(({ tx, decision }) =>
    decision === null ? [] : [{ tx, process, decision, event: firstEventId(step) }],
  );
}

function formatDecision(decision: Decision): string {
  return decision === "commit" ? "committed" : "aborted";
}

/** All processes that reach a decision reach the same one. It remembers the decisions on each transaction; both of one that reversed its own. */
export const sameDecision = defineInvariant<ReadonlyMap<Tx, readonly Reached[]>>({
  ...invariantInfo.sameDecision,
  start: () => new Map(),
  step(decisions, step) {
    let next = decisions;
    for (const entry of reached(step)) {
      const { tx, process, decision } = entry;
      const before = next.get(tx) ?? [];
      if (before.some((one) => one.process === process && one.decision === decision)) continue;
      next = withBoundedEntry(next, tx, [...before, entry], REMEMBERED);
      // A process that contradicts itself breaks AC2.
      const other = before.find((one) => one.process !== process && one.decision !== decision);
      if (!other) continue;
      const [did, didNot] = decision === "commit" ? [entry, other] : [other, entry];
      return violated({
        ...verdicts.notAtomic(did.process, tx, didNot.process),
        nodes: [did.process, didNot.process],
        events: [other.event, entry.event],
      });
    }
    return next;
  },
});

/** A process cannot reverse its decision after it has reached one. It remembers decisions by process and transaction. */
const decisionStands = defineInvariant<ReadonlyMap<string, Reached>>({
  ...invariantInfo.decisionStands,
  start: () => new Map(),
  step(decided, step) {
    let next = decided;
    for (const entry of reached(step)) {
      const { tx, process, decision } = entry;
      const before = next.get(`${process} ${tx}`);
      if (!before) next = withBoundedEntry(next, `${process} ${tx}`, entry, REMEMBERED);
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

/** Who has ever sent Yes. */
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
      // What is no longer remembered has been looked at long ago.
      if (decision !== "commit" || (voters === undefined && votes.size >= REMEMBERED)) continue;
      const missing = participantsOf(world).filter((participant) => !voters?.includes(participant));
      if (missing.length > 0)
        return violated({
          ...verdicts.vetoIgnored(process, tx, missing.join(", ")),
          nodes: [process, ...missing],
          events: [event],
        });
    }
    return votes;
  },
});

interface Reasons {
  readonly votes: Votes;
  /** Transactions that are under way, and whether nothing has failed since they began. */
  readonly calm: ReadonlyMap<Tx, boolean>;
}

/** If there are no failures and all processes voted Yes, then the decision will be to Commit. */
const noNeedlessAbort = defineInvariant<Reasons>({
  ...invariantInfo.noNeedlessAbort,
  start: () => ({ votes: new Map(), calm: new Map() }),
  on: {
    send: {
      Yes: (state, yes, event) => ({ ...state, votes: withVote(state.votes, yes, event) }),
    },
  },
  step(state, step, world) {
    const { votes } = state;
    let { calm } = state;
    if ([...calm.values()].some(Boolean) && (isFault(step) || !faultless(world)))
      calm = new Map([...calm.keys()].map((tx) => [tx, false]));
    for (const { tx, decision } of coordinatorIn(step.node) ? positionsOf(step) : []) {
      const wasCalm = calm.get(tx);
      if (decision === null) {
        if (wasCalm === undefined) calm = new Map(calm).set(tx, faultless(world) && !isFault(step));
        continue;
      }
      if (wasCalm === undefined) continue;
      calm = new Map([...calm].filter(([key]) => key !== tx));
      const all = participantsOf(world).every((participant) =>
        votes.get(tx)?.includes(participant),
      );
      if (decision === "abort" && wasCalm && all)
        return violated({
          ...verdicts.needlessAbort(tx),
          nodes: [step.node!.spec.id],
          events: [firstEventId(step)],
        });
    }
    return calm === state.calm ? state : { votes, calm };
  },
});

/** With nothing wrong for so long, whatever began before is decided everywhere. */
const WITHIN: Micros = 4 * SECOND;

interface Progress {
  /** Since when nothing has failed. */
  readonly since: Micros;
  /** When a transaction was first heard of. */
  readonly began: ReadonlyMap<Tx, Micros>;
}

/** Once failures are repaired and none are new for long enough, all processes eventually reach a decision. */
const decidesInTheEnd = defineInvariant<Progress>({
  ...invariantInfo.decidesInTheEnd,
  start: () => ({ since: 0, began: new Map() }),
  step(state, step, world) {
    const { time } = world;
    let { since, began } = state;
    if (isFault(step) || !faultless(world)) since = time;
    for (const { tx } of positionsOf(step))
      if (!began.has(tx)) began = withBoundedEntry(began, tx, time, REMEMBERED);
    const tx = time - since < WITHIN ? null : undecided(step);
    if (tx !== null && time - Math.max(since, began.get(tx) ?? time) >= WITHIN) {
      const process = step.node!.spec.id;
      return violated({
        ...verdicts.undecided(process, tx, since),
        nodes: [process],
        events: [firstEventId(step)],
      });
    }
    return since === state.since && began === state.began ? state : { since, began };
  },
});

/** The oldest transaction that the process of a step has not decided. */
function undecided({ node }: StepView): Tx | null {
  const participant = participantIn(node);
  const [prepared] = participant ? preparedOf(participant) : [];
  const open = coordinatorIn(node)?.transactions.find(({ decision }) => decision === null);
  return prepared ?? open?.tx ?? null;
}

/** All five, in the order of the book. They are promised only while logs survive crashes. */
export const atomicCommitment: readonly Monitor[] = [
  sameDecision,
  decisionStands,
  commitNeedsAll,
  noNeedlessAbort,
  decidesInTheEnd,
].map((monitor: Monitor) => assuming(monitor, disksSurvive));
