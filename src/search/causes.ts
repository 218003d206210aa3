/**
 * Finds the causes of a violation. It replays the run many times, each time leaving out one rule change, parameter
 * change, or intervention. If the violation disappears, the omitted item was a cause.
 */
import { isUnviolated } from "../sim/monitor.ts";
import type { Intervention, Script } from "../sim/intervention.ts";
import { Run } from "../sim/run.ts";
import type { Scenario } from "../sim/scenario.ts";
import { formatScript } from "../sim/script-text.ts";

export type Suspect =
  | { readonly type: "rule"; readonly rule: string }
  | { readonly type: "parameter"; readonly parameter: string; readonly value: string }
  | { readonly type: "intervention"; readonly what: Intervention };

export interface Cause {
  readonly suspect: Suspect;
  /** The run's script with the suspected cause removed. Replaying it doesn't violate the invariant. */
  readonly script: string;
}

/** Limits the search for causes to this many of the most recent interventions, because each costs a full replay. */
const MAX_INTERVENTIONS = 24;

/**
 * Yields the causes of a violation, simplest first: rules that are off, then parameters, then interventions.
 * @param script A run that ends with the violation.
 */
export function* causesOf(
  scenario: Scenario,
  script: Script & { readonly until: number },
  monitor: string,
): Generator<Cause> {
  for (const { suspect, without } of suspectsIn(script))
    if (holdsIn(scenario, without, script.until, monitor))
      yield { suspect, script: formatScript(without) };
}

function* suspectsIn(script: Script): Generator<{ suspect: Suspect; without: Script }> {
  // The original hash, version, and end time don't apply to a modified script.
  const { hash: _, version: __, until: ___, ...whole } = script;
  const interventions = whole.steps.map(({ what }) => what);
  const off = [
    ...Object.keys(whole.rules).filter((rule) => whole.rules[rule] === false),
    ...interventions.flatMap((what) => (what.type === "rule" && !what.on ? [what.rule] : [])),
  ];
  for (const rule of new Set(off)) {
    const rules = Object.fromEntries(Object.entries(whole.rules).filter(([id]) => id !== rule));
    const steps = whole.steps.filter(({ what }) => what.type !== "rule" || what.rule !== rule);
    yield { suspect: { type: "rule", rule }, without: { ...whole, rules, steps } };
  }
  const set = new Map([
    ...Object.entries(whole.parameters),
    ...interventions.flatMap((what) =>
      what.type === "set" ? [[what.parameter, what.value] as const] : [],
    ),
  ]);
  for (const [parameter, value] of set) {
    // The workload only determines which requests are sent, so it isn't a flaw in the system.
    if (parameter === "workload") continue;
    const parameters = Object.fromEntries(
      Object.entries(whole.parameters).filter(([id]) => id !== parameter),
    );
    const steps = whole.steps.filter(
      ({ what }) => what.type !== "set" || what.parameter !== parameter,
    );
    yield {
      suspect: { type: "parameter", parameter, value },
      without: { ...whole, parameters, steps },
    };
  }
  const done = whole.steps.filter(({ what }) => what.type !== "rule" && what.type !== "set");
  for (const step of done.slice(-MAX_INTERVENTIONS)) {
    const steps = whole.steps.filter((candidate) => candidate !== step);
    yield { suspect: { type: "intervention", what: step.what }, without: { ...whole, steps } };
  }
}

/** Replays a script and returns whether the invariant holds at time `until`. Returns false if the script is invalid. */
function holdsIn(scenario: Scenario, script: Script, until: number, monitor: string): boolean {
  try {
    const run = new Run(scenario, script);
    run.seek(until);
    const at = run.scenario.monitors.findIndex(({ id }) => id === monitor);
    return isUnviolated(run.world.results[at]!);
  } catch {
    return false;
  }
}
