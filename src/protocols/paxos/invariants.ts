/**
 * The three safety requirements of consensus (Lamport 2001, §2.1), termination, and P2c, which is the invariant in
 * the paper’s proof. A proposal is chosen once a majority of the acceptors have accepted it, whether or not any node
 * knows that.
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

/** How many proposals are remembered. This is far more than can be in progress at the same time. */
const REMEMBERED = 64;

/** A proposal and every acceptor that has ever accepted it. */
interface Ballots extends Proposal {
  readonly by: readonly NodeId[];
  /** The most recent acceptance. */
  readonly event: EventId;
}

interface Votes {
  /** Keyed by ballot and value, because two values can share a ballot after a disk is lost. */
  readonly accepted: ReadonlyMap<string, Ballots>;
  /** The first proposal that chose each value, in order. */
  readonly chosen: readonly Ballots[];
}

const noVotes = (): Votes => ({ accepted: new Map(), chosen: [] });

function keyOf({ number, value }: Proposal): string {
  return `${number} ${value}`;
}

/** Adds a step’s acceptance to the votes. Returns the same object if there is none. */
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

/** Returns whether this is the own value of any proposer, including a crashed one. */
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

/** The guarantees of consensus. All of them assume that disks survive crashes. */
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
  /** The issued proposals, oldest first. */
  readonly issued: readonly Issued[];
}

/** How many issued proposals, and how many acceptances per acceptor, the check remembers. */
const COMPARED = 16;

/** Appends an element and keeps only the last `COMPARED`. */
function withNew<T>(all: readonly T[] = [], element: T): readonly T[] {
  return [...all, element].slice(-COMPARED);
}

/**
 * For any v and n, if a proposal with value v and number n is issued, then there is a set S consisting of a majority of
 * acceptors such that either no acceptor in S has accepted any proposal numbered less than n, or v is the value of the
 * highest-numbered proposal among all proposals numbered less than n accepted by the acceptors in S.
 *
 * Promises keep this true forever, so later acceptances are checked too. P2c is a step in the proof and not a guarantee
 * to clients, so a violation is reported without stopping the run.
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

/** Returns whether P2c holds for a proposal. `accepted` lists everything that each acceptor has ever accepted. */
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
