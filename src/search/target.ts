import type { Script } from "../sim/intervention.ts";
import type { Scenario } from "../sim/scenario.ts";
import { startingSettings, type Settings } from "../sim/settings.ts";
import type { TraceEventOf } from "../sim/trace.ts";
import { scenarioAt } from "../sim/variant.ts";

/**
 * What counts as a bad run. A broken promise does. A violation that the system does not promise to avoid counts when it is
 * the target by name, or when the learner's own settings took the promise away: AP against linearizability. It does not when
 * only a knob that the search turned did so.
 */
export class SearchTarget {
  private readonly parameters: Settings["parameters"];
  private readonly rules: Settings["rules"];

  /** @param script its settings, at the start and in its steps, are the learner's own. */
  constructor(
    private readonly scenario: Scenario,
    private readonly script: Script,
    readonly target: string | null,
    /** These monitors' verdicts do not count. */
    private readonly except: readonly string[] = [],
    /** Only this monitor's verdicts count; null: any. */
    private readonly only: string | null = null,
  ) {
    const defaults = startingSettings(scenario);
    const parameters = new Set(Object.keys(script.parameters));
    const rules = new Set(Object.keys(script.rules));
    for (const { what } of script.steps) {
      if (what.type === "set") parameters.add(what.parameter);
      if (what.type === "rule") rules.add(what.rule);
    }
    const those = <T>(all: Readonly<Record<string, T>>, names: ReadonlySet<string>) =>
      Object.fromEntries(Object.entries(all).filter(([name]) => names.has(name)));
    this.parameters = those(defaults.parameters, parameters);
    this.rules = those(defaults.rules, rules);
  }

  /** The same charge, of one monitor. */
  of(monitor: string): SearchTarget {
    return new SearchTarget(this.scenario, this.script, this.target, this.except, monitor);
  }

  /** Whether a verdict that has just changed, under these settings, is what the search looks for. */
  counts({ data }: TraceEventOf<"verdict">, settings: Settings): boolean {
    if (data.result.verdict !== "violated") return false;
    if (this.only !== null && data.monitor !== this.only) return false;
    if (this.except.includes(data.monitor)) return false;
    if (this.target !== null) return data.monitor === this.target;
    if (data.guaranteed) return true;
    const untouched = {
      parameters: { ...settings.parameters, ...this.parameters },
      rules: { ...settings.rules, ...this.rules },
    };
    const { monitors } = scenarioAt(this.scenario, settings.parameters);
    const monitor = monitors.find(({ id }) => id === data.monitor);
    return monitor?.guaranteed?.(untouched) ?? true;
  }
}
