/** What interactive consistency is (Lamport, Shostak & Pease 1982, §1), judged for each order when all loyal lieutenants have decided. */
import {
  defineChecks,
  HOLDS,
  type CheckResult,
  type InvariantInfo,
  type Monitor,
  type Proof,
  type World,
} from "#sdk";
import { invariantInfo, verdicts } from "./text.ts";
import {
  BEFORE_THE_FIRST,
  isCommanderLoyal,
  loyalDecisions,
  proceed,
  resultOf,
  type OrderOutcome,
} from "./trial.ts";
import { commanders } from "./selectors.ts";

const { defineMonitor } = defineChecks();

/** `accuse`: what an order that is over is accused of. */
function invariant({
  accuse,
  ...card
}: InvariantInfo & {
  readonly accuse: (trial: OrderOutcome, world: World) => Proof | null;
}): Monitor {
  return defineMonitor<{ readonly trial: OrderOutcome; readonly result: CheckResult }>({
    ...card,
    start: () => ({ trial: BEFORE_THE_FIRST, result: HOLDS }),
    step(state, step, world) {
      if (state.result.verdict === "violated") return state;
      const { trial, ended } = proceed(state.trial, step, world);
      if (ended) return { trial, result: resultOf(ended, accuse(ended, world)) };
      return trial === state.trial ? state : { ...state, trial };
    },
    check: ({ result }) => result,
  });
}

const ic1 = invariant({
  ...invariantInfo.ic1,
  accuse(trial) {
    const [first, ...others] = loyalDecisions(trial);
    const other = others.find(({ plan }) => plan !== first?.plan);
    if (!first || !other) return null;
    return {
      nodes: [first.id, other.id],
      events: [first.event, other.event],
      ...verdicts.split(first, other, trial.number),
    };
  },
});

const ic2 = invariant({
  ...invariantInfo.ic2,
  accuse(trial, world) {
    const { ordered, number } = trial;
    if (ordered === null || !isCommanderLoyal(trial, world)) return null;
    const other = loyalDecisions(trial).find(({ plan }) => plan !== ordered.plan);
    if (!other) return null;
    const { id } = commanders.one(world).spec;
    return {
      nodes: [id, other.id],
      events: [ordered.event, other.event],
      ...verdicts.disobeyed(id, ordered.plan, other, number),
    };
  },
});

/** Interactive consistency: IC1 and IC2. */
export const interactiveConsistency: readonly Monitor[] = [ic1, ic2];
