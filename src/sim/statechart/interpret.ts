/**
 * Runs a statechart with XState's interpreter. It is the fallback for charts that `compile.ts` doesn't support, and the
 * reference that compiled charts are tested against.
 *
 * The simulator controls time, so no actor is ever started, and machines can't invoke or spawn actors. Instead, this
 * module calls the machine's pure `transition` method and reuses one stub actor scope for every call. (XState's
 * exported `transition()` creates an actor for every call and is four to seven times slower.)
 */
import { createActor, type AnyMachineSnapshot, type AnyStateMachine } from "xstate";
import type { Boot, Effect, EffectParams, Step } from "../behavior.ts";
import { effects, stateNameOf, timerLabel, type Snapshot, type Stepper } from "./stepper.ts";

type Scope = Parameters<AnyStateMachine["transition"]>[2];
type Raised = Pick<EffectParams["setTimer"], "event"> & Partial<EffectParams["setTimer"]>;

/** Converts an action that XState has resolved into a simulator effect. Returns null if there is nothing to do. */
function effectOf({ type, params }: { type: string; params: unknown }): Effect | null {
  if (type === "xstate.cancel")
    return { type: "cancelTimer", params: { id: (params as { sendId: string }).sendId } };
  if (type === "xstate.raise") {
    const { event, id = event.type, delay } = params as Raised;
    // An event raised without a delay needs no timer, because XState has already handled it within this step.
    if (delay === undefined) return null;
    return { type: "setTimer", params: { id, label: timerLabel(id), delay, event } };
  }
  if (!Object.hasOwn(effects, type)) throw new Error(`action ${type} isn’t a simulator effect`);
  return { type, params } as Effect;
}

/**
 * Returns a `Stepper` that runs the machine on XState's interpreter. Errors thrown by guards and actions reach its
 * caller.
 */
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
