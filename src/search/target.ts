import type { Script } from "../sim/intervention.ts";
import type { Scenario } from "../sim/scenario.ts";
import { startingSettings, type Settings } from "../sim/settings.ts";
import type { TraceEventOf } from "../sim/trace.ts";
import { scenarioAt } from "../sim/variant.ts";

/**
 * Decides which violations count as counterexamples. Normally, the violated invariant must be one that the system
 * guarantees. It also counts if the request names it, or if the user's own settings removed the guarantee (as AP mode
 * does for linearizability). It doesn't count if the search removed the guarantee by changing a parameter,
 * or by injecting a fault that the protocol doesn't claim to tolerate.
 */
export class SearchTarget {
  private readonly parameters: Settings["parameters"];
  private readonly rules: Settings["rules"];

  /** @param script The user's script. Its initial settings and setting changes count as the user's choices. */
  constructor(
    private readonly scenario: Scenario,
    private readonly script: Script,
    readonly target: string | null,
    /** The IDs of the monitors whose violations the search ignores. */
    private readonly except: readonly string[] = [],
    /** If set, the search ignores violations from every monitor except this one. */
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

  /** Returns a copy of this target that counts only violations of the given monitor. */
  of(monitor: string): SearchTarget {
    return new SearchTarget(this.scenario, this.script, this.target, this.except, monitor);
  }

  /** Returns whether a new verdict under these settings is a violation that the search is looking for. */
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
    // If the settings do guarantee the invariant, the monitor has blamed a fault outside the protocol's model.
    return monitor?.guaranteed?.(settings) === false && monitor.guaranteed(untouched);
  }
}
