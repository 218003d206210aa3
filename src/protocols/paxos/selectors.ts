/** Reads the state of Paxos nodes for invariants, metrics, and presets. */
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

/** Returns what an acceptor accepted in this step, or null. After a restart, it returns what is on disk. */
export function acceptanceIn(step: StepView): Proposal | null {
  const accepted = acceptors.getContext(step.node)?.accepted ?? null;
  return accepted === acceptors.contextBefore(step)?.accepted ? null : accepted;
}

/** Returns the proposal that a proposer issued in this step, or null. */
export function proposalIn(step: StepView): Proposal | null {
  const proposal = proposers.getContext(step.node)?.proposal ?? null;
  return proposal === proposers.contextBefore(step)?.proposal ? null : proposal;
}

/** Returns what a learner learned in this step, or null. */
export function learnedIn(step: StepView): Proposal | null {
  const { learned = null, contradicted = null } = learners.getContext(step.node) ?? {};
  const before = learners.contextBefore(step);
  if (contradicted !== (before?.contradicted ?? null)) return contradicted;
  return learned === (before?.learned ?? null) ? null : learned;
}

/** Returns the value of each learner that has learned one. */
export function learnedValues({ nodes }: World): readonly string[] {
  return nodes.flatMap((node) => learners.getContext(node)?.learned?.value ?? []);
}

/** Returns whether a proposer is in a round or will start one within `within` simulated µs. */
export function willPropose(node: NodeState, within: Micros): boolean {
  const proposer = proposers.getContext(node);
  if (!proposer) return false;
  const { beginHigh, again } = proposer.config;
  if (node.stateName === "idle") return beginHigh < within;
  return node.stateName !== "done" || again < within;
}
