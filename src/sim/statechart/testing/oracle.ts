/** XState's interpreter as the oracle of compiled statecharts. */
import { expect } from "vitest";
import type { AnyStateMachine } from "xstate";
import type { Step } from "../../behavior.ts";
import { interpret } from "../interpret.ts";
import type { Snapshot, Stepper } from "../stepper.ts";

/** Wraps a stepper so that XState also takes every step. A step throws if the states, contexts, or effects differ. */
export function checkedByXState(stepper: Stepper, machine: AnyStateMachine): Stepper {
  const oracle = interpret(machine);
  const oracleStates = new WeakMap<Snapshot, Snapshot>();
  const serialize = (by: Stepper, { state, effects }: Step<Snapshot>) =>
    JSON.stringify([by.stateName(state), state.value, state.context, effects]);

  function compare(step: Step<Snapshot>, expected: Step<Snapshot>) {
    const ours = serialize(stepper, step);
    const theirs = serialize(oracle, expected);
    if (ours !== theirs) expect.fail(`${machine.id} gives ${ours} where XState gives ${theirs}`);
    oracleStates.set(step.state, expected.state);
    return step;
  }

  return {
    ...stepper,
    boot: (input) => compare(stepper.boot(input), oracle.boot(input)),
    react: (state, event) =>
      compare(stepper.react(state, event), oracle.react(oracleStates.get(state)!, event)),
  };
}
