import type { Scenario } from "../scenario.ts";
import type { Parameter, Rule } from "../settings.ts";

/** Returns a minimal test scenario with default links, no faults, and the given fields. */
export function bareScenario(given: Pick<Scenario, "id" | "nodes"> & Partial<Scenario>): Scenario {
  return {
    version: 1,
    links: () => ({}),
    parameters: [],
    rules: [],
    monitors: [],
    metrics: [],
    faults: {
      crash: false,
      cut: false,
      partition: false,
      pause: false,
      loss: 0,
      duplication: 0,
      drift: 0,
      down: 0,
    },
    operations: [],
    keys: [],
    timers: [],
    recovery: 0,
    ...given,
  };
}

/** Returns a test parameter with placeholder text. */
export function bareParameter(id: string, ...values: readonly string[]): Parameter {
  return { id, label: id, help: "", values: values.map((value) => ({ value, label: value })) };
}

/** Returns a test rule with placeholder text. */
export function bareRule(id: string): Rule {
  return { id, label: id, eli5: "", expert: "", source: "" };
}
