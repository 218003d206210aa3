/**
 * What consensus is (Lamport 2001, §2.1: three requirements of safety, and that something is chosen in the end), and P2c, the
 * invariant by which the paper proves that only one value is chosen. A proposal is chosen when a majority of the acceptors have
 * accepted it, each at some time; whether anybody knows is another matter.
 */
import {
  assuming,
  firstEventId,
  defineChecks,
  disksSurvive,
  majority,
  SECOND,
  violated,
  HOLDS,
  isDisturbance,
  notChecked,
  type EventId,
  type Micros,
  type Monitor,
  type NodeId,
  type StepView,
  type World,
  type CheckResult,
} from "#sdk";
import { highestOf } from "./ballots.ts";
import { progressFault } from "./progress.ts";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";
import type { Proposal } from "./messages.ts";
import {
  acceptanceIn,
  acceptors,
  learnedIn,
  learners,
  proposalIn,
  proposers,
} from "./selectors.ts";

const { defineInvariant, defineMonitor } = defineChecks<typeof logEvents>();

// ── What is chosen ────────────────────────────────────────────────────────────────────────────────────────────

/** So many proposals are remembered: far more than can be under way at once. */
const REMEMBERED = 64;

/** A proposal with everybody who has ever accepted it. */
interface Ballots extends Proposal {
  readonly by: readonly NodeId[];
  /** When the last of them did. */
  readonly event: EventId;
}

interface Votes {
  /** By number and value: with a lost disk two values may share a number. */
  readonly accepted: ReadonlyMap<string, Ballots>;
  /** For each value that is chosen the proposal by which it first was, in this order. */
  readonly chosen: readonly Ballots[];
}

const noVotes = (): Votes => ({ accepted: new Map(), chosen: [] });

function keyOf({ number, value }: Proposal): string {
  return `${number} ${value}`;
}

/** The votes with a step's acceptance; the very same when there is none. */
function votesAfter(votes: Votes, step: StepView, world: World): Votes {
  const proposal = acceptanceIn(step);
  if (!proposal) return votes;
  const before = votes.accepted.get(keyOf(proposal))?.by ?? [];
  const acceptor = step.node!.spec.id;
  if (before.includes(acceptor)) return votes;
  const { number, value } = proposal;
  const ballots: Ballots = { number, value, by: [...before, acceptor], event: firstEventId(step) };
  const accepted = new Map(votes.accepted).set(keyOf(proposal), ballots);
  if (accepted.size > REMEMBERED) {
    const lowest = [...accepted.values()].reduce((a, b) => (b.number < a.number ? b : a));
    accepted.delete(keyOf(lowest));
  }
  const isNew =
    ballots.by.length === majority(acceptors.names(world).length) && !isChosen(votes, value);
  return { accepted, chosen: isNew ? [...votes.chosen, ballots] : votes.chosen };
}

function isChosen({ chosen }: Votes, value: string): boolean {
  return chosen.some((ballots) => ballots.value === value);
}

/** Only a single value is chosen. */
const agreement = defineInvariant<Votes>({
  ...invariantInfo.agreement,
  start: noVotes,
  step(before, step, world) {
    const votes = votesAfter(before, step, world);
    const [first, second] = votes.chosen;
    if (!first || !second) return votes;
    return violated({
      ...verdicts.twoChosen(first, second),
      nodes: [...new Set([...first.by, ...second.by])],
      events: [first.event, second.event],
    });
  },
});

/** Only a value that has been proposed may be chosen, or learned. */
const validity = defineInvariant<Votes>({
  ...invariantInfo.validity,
  start: noVotes,
  step(before, step, world) {
    const votes = votesAfter(before, step, world);
    const chosen = votes.chosen[before.chosen.length] ?? learnedIn(step);
    if (!chosen || isProposersValue(world, chosen.value)) return votes;
    return violated({
      ...verdicts.neverProposed(chosen),
      nodes: [step.node!.spec.id],
      events: [firstEventId(step)],
    });
  },
});

/** Whether it is a proposer's own value, be it up or down. */
function isProposersValue(world: World, value: string): boolean {
  return proposers
    .all(world)
    .some(({ spec }) => (spec.config as { readonly value: string }).value === value);
}

/** A process never learns that a value has been chosen unless it actually has been. */
const learnedOnlyIfChosen = defineInvariant<Votes>({
  ...invariantInfo.learnedOnlyIfChosen,
  start: noVotes,
  step(before, step, world) {
    const votes = votesAfter(before, step, world);
    const learned = learnedIn(step);
    if (!learned || isChosen(votes, learned.value)) return votes;
    const { id } = step.node!.spec;
    return violated({
      ...verdicts.notChosen(id, learned),
      nodes: [id],
      events: [firstEventId(step)],
    });
  },
});

// ── Progress ──────────────────────────────────────────────────────────────────────────────────────────────────

/** How long learning the value may take with one rival proposer. Each further rival adds as much again. */
const WITHIN: Micros = 10 * SECOND;

interface Progress {
  /** For each learner that has to learn the value, when the last fault or repair happened or the first round began. */
  readonly since: ReadonlyMap<NodeId, Micros>;
  readonly begun: boolean;
  readonly result: CheckResult;
}

/** Every learner that reaches a working proposer's majority learns the value in time. A violation is permanent. */
const progress = defineMonitor<Progress>({
  ...invariantInfo.progress,
  start: () => ({ since: new Map(), begun: false, result: HOLDS }),
  step(state, step, world) {
    if (state.result.verdict === "violated") return state;
    const waiting = learners.all(world).filter((node) => !learners.contextOrDisk(node).learned);
    const begun = state.begun || (proposers.getContext(step.node)?.number ?? 0) > 0;
    if (waiting.length === 0)
      return state.result === HOLDS && state.since.size === 0
        ? state
        : { since: new Map(), begun, result: HOLDS };
    const limit = WITHIN * Math.max(1, proposers.all(world).length - 1);
    const restarts = !state.begun || step.events.some(isDisturbance);
    const since = new Map<NodeId, Micros>();
    let result = HOLDS;
    for (const { id } of waiting.map(({ spec }) => spec)) {
      const fault = progressFault(world, id, limit);
      if (fault !== null) {
        result = notChecked(fault, `${id} hasn’t learned a value.`);
        continue;
      }
      const from = restarts ? world.time : (state.since.get(id) ?? world.time);
      since.set(id, from);
      if (id !== step.node?.spec.id || world.time - from < limit) continue;
      const atWork = proposers
        .all(world)
        .filter(({ status, stateName }) => status === "up" && stateName !== "done");
      const nodes = [id, ...atWork.map(({ spec }) => spec.id)];
      const evidence = {
        ...verdicts.nothingLearned(id, from),
        nodes,
        events: [firstEventId(step)],
      };
      return { since, begun, result: violated(evidence).result };
    }
    return { since, begun, result };
  },
  check: ({ result }) => result,
});

/** The four of them: what is promised, while what acceptors have written survives crashes. */
export const consensus: readonly Monitor[] = [
  assuming(agreement, disksSurvive),
  assuming(validity, disksSurvive),
  assuming(learnedOnlyIfChosen, disksSurvive),
  assuming(progress, disksSurvive),
];

// ── P2c ───────────────────────────────────────────────────────────────────────────────────────────────────────

/** A proposal as it was issued. */
interface Issued extends Proposal {
  readonly proposer: NodeId;
  readonly event: EventId;
}

interface Proposals {
  /** Everything that each acceptor has ever accepted, the newest last. */
  readonly accepted: ReadonlyMap<NodeId, readonly Proposal[]>;
  /** The newest last. */
  readonly issued: readonly Issued[];
}

/** So many of each acceptor's proposals, and so many issued ones, are compared. */
const COMPARED = 16;

/** The last ones, with a new one among them. */
function withNew<T>(all: readonly T[] = [], element: T): readonly T[] {
  return [...all, element].slice(-COMPARED);
}

/**
 * For any v and n, if a proposal with value v and number n is issued, then there is a set S consisting of a majority of
 * acceptors such that either no acceptor in S has accepted any proposal numbered less than n, or v is the value of the
 * highest-numbered proposal among all proposals numbered less than n accepted by the acceptors in S.
 *
 * It stays so for good, since the acceptors of S have promised: what is accepted later is compared, too. What the proof
 * stands on is no promise to anybody: its loss is told, and the run goes on.
 */
export const p2c = defineInvariant<Proposals>({
  ...invariantInfo.p2c,
  guaranteed: () => false,
  start: () => ({ accepted: new Map(), issued: [] }),
  step(state, step, world) {
    let { accepted, issued } = state;
    const accepts = acceptanceIn(step);
    const proposal = proposalIn(step);
    if (!accepts && !proposal) return state;
    const { id } = step.node!.spec;
    const event = firstEventId(step);
    if (accepts) accepted = new Map(accepted).set(id, withNew(accepted.get(id), accepts));
    if (proposal) issued = withNew(issued, { ...proposal, proposer: id, event });
    const acceptedLists = acceptors.names(world).map((acceptor) => accepted.get(acceptor) ?? []);
    const unsafe = issued.find(
      (one) => (accepts === null || accepts.number < one.number) && !isSafe(one, acceptedLists),
    );
    if (!unsafe) return { accepted, issued };
    const { number, value, proposer } = unsafe;
    return violated({
      ...(accepts
        ? verdicts.acceptedTooLate(id, accepts, proposer, number, value)
        : verdicts.unsafeProposal(proposer, value, number)),
      nodes: [...new Set([proposer, id])],
      events: [...new Set([unsafe.event, event])],
    });
  },
});

/**
 * Whether there is such a majority for a proposal.
 *
 * @param accepted what each acceptor has ever accepted
 */
export function isSafe(
  { number, value }: Proposal,
  accepted: readonly (readonly Proposal[])[],
): boolean {
  const needed = majority(accepted.length);
  const highest = accepted.map((proposals) =>
    highestOf(proposals.filter((proposal) => proposal.number < number)),
  );
  if (highest.filter((proposal) => proposal === null).length >= needed) return true;
  return highest.some(
    (top) =>
      top?.value === value &&
      highest.filter((proposal) => proposal === null || proposal.number <= top.number).length >=
        needed,
  );
}
