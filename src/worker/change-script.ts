import type { Intervention, Script } from "../sim/intervention.ts";
import type { ScriptChanges } from "./messages/index.ts";

/**
 * The same script under other settings, without its end. What is changed is so from the beginning to the end: steps that
 * set it are left out. Another lesson takes over nothing but the seed and what was done to nodes and links.
 */
export function changed(script: Script, changes: ScriptChanges): Script {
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

/** The script without where it ends and what that end is like. */
export function withoutEnd({ until: _until, hash: _hash, ...script }: Script): Script {
  return script;
}
