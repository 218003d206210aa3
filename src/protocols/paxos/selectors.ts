/** Paxos as an onlooker sees it: for what is checked of it, and for set-ups that begin at a present state. */
import { nodeSelectors, type Micros, type NodeState, type StepView, type World } from "#sdk";
import type { AcceptorContext } from "./acceptor-state.ts";
import type { LearnerContext } from "./learner.ts";
import type { Proposal } from "./messages.ts";
import type { ProposerContext } from "./proposer-state.ts";

export const PROPOSER = "proposer";
export const ACCEPTOR = "acceptor";
export const LEARNER = "learner";

export const proposers = nodeSelectors<ProposerContext>(PROPOSER);
export const acceptors = nodeSelectors<AcceptorContext>(ACCEPTOR);
export const learners = nodeSelectors<LearnerContext>(LEARNER);

/** What an acceptor has accepted in this step; null when nothing. After a start, what its disk holds. */
export function acceptanceIn(step: StepView): Proposal | null {
  const accepted = acceptors.getContext(step.node)?.accepted ?? null;
  return accepted === acceptors.contextBefore(step)?.accepted ? null : accepted;
}

/** What a proposer has begun to propose in this step; null when nothing. */
export function proposalIn(step: StepView): Proposal | null {
  const proposal = proposers.getContext(step.node)?.proposal ?? null;
  return proposal === proposers.contextBefore(step)?.proposal ? null : proposal;
}

/** What a learner takes to be chosen since this step; null when it has learned nothing. */
export function learnedIn(step: StepView): Proposal | null {
  const { learned = null, contradicted = null } = learners.getContext(step.node) ?? {};
  const before = learners.contextBefore(step);
  if (contradicted !== (before?.contradicted ?? null)) return contradicted;
  return learned === (before?.learned ?? null) ? null : learned;
}

/** The values that learners know to be chosen, each its own. */
export function learnedValues({ nodes }: World): readonly string[] {
  return nodes.flatMap((node) => learners.getContext(node)?.learned?.value ?? []);
}

/** Whether a proposer is in a round, or begins one by itself within so long. */
export function willPropose(node: NodeState, within: Micros): boolean {
  const proposer = proposers.getContext(node);
  if (!proposer) return false;
  const { beginHigh, again } = proposer.config;
  if (node.stateName === "idle") return beginHigh < within;
  return node.stateName !== "done" || again < within;
}
