/**
 * Runs a statechart by XState's own interpreter: for charts that `compile.ts` does not cover, and as the oracle of its tests.
 *
 * The kernel owns time, so no actor ever runs: the machine's pure `transition` is called with one inert scope. (XState's exported
 * `transition()` builds an actor for every call and costs four to seven times as much.) So machines must neither invoke nor spawn.
 */
import { createActor, type AnyMachineSnapshot, type AnyStateMachine } from "xstate";
import type { Boot, Effect, EffectParams, Step } from "../behavior.ts";
import { effects, stateNameOf, timerLabel, type Snapshot, type Stepper } from "./stepper.ts";

type Scope = Parameters<AnyStateMachine["transition"]>[2];
type Raised = Pick<EffectParams["setTimer"], "event"> & Partial<EffectParams["setTimer"]>;

/** The kernel's effect for an action that XState has resolved; null when nothing is left to do. */
function effectOf({ type, params }: { type: string; params: unknown }): Effect | null {
  if (type === "xstate.cancel")
    return { type: "cancelTimer", params: { id: (params as { sendId: string }).sendId } };
  if (type === "xstate.raise") {
    const { event, id = event.type, delay } = params as Raised;
    // Without a delay XState has raised it within this very step.
    if (delay === undefined) return null;
    return { type: "setTimer", params: { id, label: timerLabel(id), delay, event } };
  }
  if (!Object.hasOwn(effects, type)) throw new Error(`action ${type} is no effect of the kernel`);
  return params === null ? null : ({ type, params } as Effect);
}

/** Its steps throw what the machine's guards and actions throw. */
export function interpret(machine: AnyStateMachine): Stepper {
  let collected: Effect[] = [];
  let scope: Scope | null = null;

  const inertScope = (input: Boot): Scope => {
    const self = createActor(machine, { input });
    return {
      self,
      system: self.system,
      id: machine.id,
      sessionId: machine.id,
      logger: () => {},
      defer: () => {},
      emit: () => {},
      stopChild: () => {},
      actionExecutor(action) {
        const effect = effectOf(action);
        if (effect) collected.push(effect);
      },
    };
  };

  const finish = (state: AnyMachineSnapshot): Step<Snapshot> => {
    if (state.status === "error") throw state.error;
    return { state, effects: collected };
  };

  return {
    boot(input) {
      scope ??= inertScope(input);
      collected = [];
      return finish(machine.getInitialSnapshot(scope, input));
    },
    react(state, event) {
      collected = [];
      return finish(machine.transition(state as AnyMachineSnapshot, event, scope!));
    },
    stateName: (state) => stateNameOf(state.value),
  };
}
