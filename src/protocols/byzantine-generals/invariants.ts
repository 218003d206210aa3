/** What interactive consistency is (Lamport, Shostak & Pease 1982, §1), judged for each order when all loyal lieutenants have decided. */
import {
  defineChecks,
  HOLDS,
  type CheckResult,
  type InvariantInfo,
  type Monitor,
  type ViolationEvidence,
  type World,
} from "#sdk";
import { invariantInfo, verdicts } from "./text.ts";
import {
  BEFORE_THE_FIRST,
  isCommanderLoyal,
  loyalDecisions,
  advanceOutcome,
  resultOf,
  type OrderOutcome,
} from "./order-outcome.ts";
import { commanders } from "./selectors.ts";

const { defineMonitor } = defineChecks();

/** `accuse`: what an order that is over is accused of. */
function invariant({
  accuse,
  ...info
}: InvariantInfo & {
  readonly accuse: (outcome: OrderOutcome, world: World) => ViolationEvidence | null;
}): Monitor {
  return defineMonitor<{ readonly outcome: OrderOutcome; readonly result: CheckResult }>({
    ...info,
    start: () => ({ outcome: BEFORE_THE_FIRST, result: HOLDS }),
    step(state, step, world) {
      if (state.result.verdict === "violated") return state;
      const { outcome, ended } = advanceOutcome(state.outcome, step, world);
      if (ended) return { outcome, result: resultOf(ended, accuse(ended, world)) };
      return outcome === state.outcome ? state : { ...state, outcome };
    },
    check: ({ result }) => result,
  });
}

const ic1 = invariant({
  ...invariantInfo.ic1,
  accuse(outcome) {
    const [first, ...others] = loyalDecisions(outcome);
    const dissenter = others.find(({ plan }) => plan !== first?.plan);
    if (!first || !dissenter) return null;
    return {
      nodes: [first.id, dissenter.id],
      events: [first.event, dissenter.event],
      ...verdicts.split(first, dissenter, outcome.number),
    };
  },
});

const ic2 = invariant({
  ...invariantInfo.ic2,
  accuse(outcome, world) {
    const { ordered, number } = outcome;
    if (ordered === null || !isCommanderLoyal(outcome, world)) return null;
    const dissenter = loyalDecisions(outcome).find(({ plan }) => plan !== ordered.plan);
    if (!dissenter) return null;
    const { id } = commanders.one(world).spec;
    return {
      nodes: [id, dissenter.id],
      events: [ordered.event, dissenter.event],
      ...verdicts.disobeyed(id, ordered.plan, dissenter, number),
    };
  },
});

/** Interactive consistency: IC1 and IC2. */
export const interactiveConsistency: readonly Monitor[] = [ic1, ic2];
