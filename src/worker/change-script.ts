import type { Intervention, Script } from "../sim/intervention.ts";
import type { ScriptChanges } from "./messages/index.ts";

/**
 * Returns a copy of the script with `changes` applied and without its end time, hash, or version. A changed setting
 * applies to the whole run, so steps that set it are removed. Switching to another lesson drops all of the script's
 * settings.
 */
export function applyChanges(script: Script, changes: ScriptChanges): Script {
  const { scenario, seed = script.seed, parameters = {}, rules = {} } = changes;
  const other = scenario !== undefined;
  const isReplaced = (what: Intervention): boolean =>
    (what.type === "set" && (other || what.parameter in parameters)) ||
    (what.type === "rule" && (other || what.rule in rules));
  return {
    scenario: scenario ?? script.scenario,
    seed,
    parameters: { ...(other ? {} : script.parameters), ...parameters },
    rules: { ...(other ? {} : script.rules), ...rules },
    ...(script.initially && { initially: script.initially }),
    steps: script.steps.filter(({ what }) => !isReplaced(what)),
  };
}

/** Returns the script without its end time and final hash. */
export function withoutEnd({ until: _until, hash: _hash, ...script }: Script): Script {
  return script;
}
