/**
 * Checks interactive consistency (Lamport, Shostak & Pease 1982, §1) for each order, once the loyal lieutenants
 * decide.
 */
import {
  defineChecks,
  HOLDS,
  checkedUnless,
  nodeFault,
  notChecked,
  type CheckResult,
  type InvariantInfo,
  type Monitor,
  type ViolationEvidence,
  type World,
  type NodeId,
} from "#sdk";
import { invariantInfo, verdicts } from "./text.ts";
import {
  INITIAL_OUTCOME,
  loyalDecisions,
  advanceOutcome,
  resultOf,
  type OrderOutcome,
} from "./order-outcome.ts";
import { commanders, lieutenants } from "./selectors.ts";

const { defineMonitor } = defineChecks();

/**
 * `findViolation` returns the evidence against an order that is over, or null. `obstacle` says why the condition can't be
 * checked if these generals aren't loyal, or returns null.
 */
function invariant({
  findViolation,
  obstacle,
  ...info
}: InvariantInfo & {
  readonly findViolation: (outcome: OrderOutcome, world: World) => ViolationEvidence | null;
  readonly obstacle: (disloyal: readonly NodeId[], world: World) => string | null;
}): Monitor {
  const monitor = defineMonitor<{ readonly outcome: OrderOutcome; readonly result: CheckResult }>({
    ...info,
    start: () => ({ outcome: INITIAL_OUTCOME, result: HOLDS }),
    step(state, step, world) {
      if (state.result.verdict === "violated") return state;
      const { outcome, ended } = advanceOutcome(state.outcome, step, world);
      if (ended) {
        const reason = obstacle(ended.disloyal, world);
        const result =
          reason === null
            ? resultOf(ended, findViolation(ended, world), world)
            : notChecked(reason);
        return { outcome, result };
      }
      return outcome === state.outcome ? state : { ...state, outcome };
    },
    check: ({ result }) => result,
  });
  return checkedUnless(monitor, (world) => {
    const faulty = world.nodes
      .map(({ spec }) => spec.id)
      .filter((id) => nodeFault(world, id) !== null);
    return obstacle(faulty, world);
  });
}

function countLoyal(disloyal: readonly NodeId[], world: World): number {
  return lieutenants.names(world).filter((id) => !disloyal.includes(id)).length;
}

const ic1 = invariant({
  ...invariantInfo.ic1,
  obstacle: (disloyal, world) =>
    countLoyal(disloyal, world) < 2
      ? "fewer than two lieutenants are loyal and heard on time"
      : null,
  findViolation(outcome) {
    const [first, ...others] = loyalDecisions(outcome);
    const dissenter = others.find(({ plan }) => plan !== first?.plan);
    if (!first || !dissenter) return null;
    return {
      nodes: [first, ...others].map(({ id }) => id),
      events: [first.event, dissenter.event],
      ...verdicts.split(first, dissenter, outcome.number),
    };
  },
});

const ic2 = invariant({
  ...invariantInfo.ic2,
  obstacle(disloyal, world) {
    if (disloyal.includes(commanders.one(world).spec.id))
      return "the commander is a traitor or isn’t heard on time";
    return countLoyal(disloyal, world) === 0 ? "no lieutenant is loyal and heard on time" : null;
  },
  findViolation(outcome, world) {
    const { ordered, number } = outcome;
    if (ordered === null) return null;
    const dissenter = loyalDecisions(outcome).find(({ plan }) => plan !== ordered.plan);
    if (!dissenter) return null;
    const { id } = commanders.one(world).spec;
    return {
      nodes: [id, dissenter.id],
      events: [ordered.event, dissenter.event],
      ...verdicts.disobeyed(ordered.plan, dissenter, number),
    };
  },
});

/** Interactive consistency: IC1 and IC2. */
export const interactiveConsistency: readonly Monitor[] = [ic1, ic2];
