/** Connects a protocol's guards, delays, and settings to XState. */
import { assign, setup, type AnyEventObject } from "xstate";
import type { Behavior, Boot, Message, NodeEvent } from "../../sim/behavior.ts";
import type { RandomValue } from "../../sim/random.ts";
import type { Settings } from "../../sim/settings.ts";
import type { Micros } from "../../sim/time.ts";
import type { Action, Chart } from "./chart.ts";
import { defineNode, randomOf, monotonicOf, nowOf } from "./machine.ts";
import { effects } from "../../sim/statechart/stepper.ts";

/** Conditions for transitions, keyed by the names that learners see in the statechart. */
export type Guards<C> = Readonly<Record<string, (context: C, event: never) => boolean>>;

/** Timer durations, keyed by timer name. Each function returns simulated µs on the node's own clock. */
export type Delays<C> = Readonly<
  Record<
    string,
    (context: C, random: RandomValue, clocks: Pick<NodeEvent, "monotonic" | "now">) => Micros
  >
>;

/** What XState passes to a guard, a delay, or an action's parameters. */
interface Args<C> {
  readonly context: C;
  readonly event: AnyEventObject;
}

/** Returns the event that protocol code sees. XState's initial event lacks the clocks and the random value, so this adds them. */
export function currentEvent(event: AnyEventObject): AnyEventObject {
  if (event.type !== "xstate.init") return event;
  const { now, monotonic, random }: Boot = event["input"];
  return { ...event, now, monotonic, random };
}

/** Adapts a function of `(context, event)` to XState's calling convention. */
function withArgs<C, R>(f: (context: C, event: never) => R): (args: Args<C>) => R {
  return ({ context, event }) => f(context, currentEvent(event) as never);
}

/**
 * Returns the duration of the named timer, in simulated µs.
 * @throws If `delays` has no such entry.
 */
export function evaluateDelay<C>(
  delays: Delays<C>,
  name: string,
  { context, event }: Args<C>,
): Micros {
  const delay = delays[name];
  if (!delay)
    throw new Error(`Unknown delay "${name}". The delays are: ${Object.keys(delays).join(", ")}.`);
  return delay(context, randomOf(event), { monotonic: monotonicOf(event), now: nowOf(event) });
}

/** The fields in which a node's context can store the simulation's settings. All of them are optional. */
interface SettingsFields extends Partial<Settings> {
  readonly settings?: Settings;
}

/**
 * Returns the context update that applies new settings. It updates the fields `rules`, `parameters`, and `settings`,
 * skipping any that the context doesn't have.
 */
function updatedSettings({ context, event }: Args<SettingsFields>): SettingsFields {
  const settings: Settings = event["settings"];
  const { rules, parameters } = settings;
  return {
    ...(context.rules && { rules }),
    ...(context.parameters && { parameters }),
    ...(context.settings && { settings }),
  };
}

function parameterValue({ parameters, settings }: SettingsFields, id: string): string | undefined {
  return (parameters ?? settings?.parameters)?.[id];
}

function mapValues<T, R>(record: Readonly<Record<string, T>>, f: (value: T, key: string) => R) {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, f(value, key)]));
}

/**
 * Registers the guards and delays with XState. Returns functions for building a machine that uses them, restarting its
 * timers, and applying new settings.
 */
export function setupMachine<
  C extends object,
  G extends Guards<C>,
  D extends Delays<C>,
  In extends Message,
>(guards: G, delays: D) {
  // XState can't type-check guard and delay names that come from type parameters, so our `Chart` type checks them
  // instead.
  const { createMachine } = setup({
    actions: effects,
    guards: mapValues(guards, withArgs<C, boolean>),
    delays: mapValues(delays, (_, name) => (args: Args<C>) => evaluateDelay(delays, name, args)),
  } as never);

  function restartTimer(label: keyof D & string): Action<unknown> {
    const params = (args: Args<C>) => ({ label, delay: evaluateDelay(delays, label, args) });
    return { type: "restartTimer", params } as object;
  }

  function applySettings(
    timersByParameter: Readonly<Record<string, readonly (keyof D & string)[]>> = {},
  ): Action<unknown>[] {
    const restarts = Object.entries(timersByParameter).flatMap(([id, timers]) =>
      timers.map((label): object => ({
        type: "restartTimer",
        params: ({ context, event }: Args<C & SettingsFields>) => {
          const next = { ...context, ...updatedSettings({ context, event }) };
          const changed = parameterValue(next, id) !== parameterValue(context, id);
          // If the parameter is unchanged, pass an empty label. It matches no timer, so nothing is restarted.
          return {
            label: changed ? label : "",
            delay: evaluateDelay(delays, label, { context: next, event }),
          };
        },
      })),
    );
    return [...restarts, assign(updatedSettings)];
  }

  function machine(chart: Chart<C, G, D, In>): Behavior {
    const on = { settings: { actions: applySettings() }, ...chart.on };
    return defineNode(createMachine({ ...chart, on } as never) as never);
  }

  return { machine, restartTimer, applySettings };
}
