/**
 * Why a promise broke. A run is data, so its causes are computed, not guessed: it is replayed without each thing in which it differs
 * from a healthy run. If the promise then holds, that thing was a cause.
 */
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
  /** The same run without it, in which the promise holds. */
  readonly script: string;
}

/** Of more interventions than this the latest are looked at: each costs a replay. */
const MAX_INTERVENTIONS = 24;

/**
 * The causes of a violation, the plainest first: rules that are off, settings, then what was done to the run.
 * @param script a run that breaks the promise; it ends with the break.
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
  // What a recording was is not what it becomes.
  const { hash: _, version: __, until: ___, ...whole } = script;
  const turns = whole.steps.map(({ what }) => what);
  const off = [
    ...Object.keys(whole.rules).filter((rule) => whole.rules[rule] === false),
    ...turns.flatMap((what) => (what.type === "rule" && !what.on ? [what.rule] : [])),
  ];
  for (const rule of new Set(off)) {
    const rules = Object.fromEntries(Object.entries(whole.rules).filter(([id]) => id !== rule));
    const steps = whole.steps.filter(({ what }) => what.type !== "rule" || what.rule !== rule);
    yield { suspect: { type: "rule", rule }, without: { ...whole, rules, steps } };
  }
  const set = new Map([
    ...Object.entries(whole.parameters),
    ...turns.flatMap((what) =>
      what.type === "set" ? [[what.parameter, what.value] as const] : [],
    ),
  ]);
  for (const [parameter, value] of set) {
    // Who asks is no flaw of the system.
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

/** Whether the promise holds as long as the broken one was played. A script that makes no sense any more proves nothing. */
function holdsIn(scenario: Scenario, script: Script, until: number, monitor: string): boolean {
  try {
    const run = new Run(scenario, script);
    run.seek(until);
    const at = run.scenario.monitors.findIndex(({ id }) => id === monitor);
    return run.world.results[at]?.verdict === "holds";
  } catch {
    return false;
  }
}
