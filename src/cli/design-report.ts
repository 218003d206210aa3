/** The part of a run's report that only a Sandbox design has. */
import { warningsOf } from "../sandbox/design/warnings.ts";
import type { SandboxScenario } from "../sandbox/scenario.ts";
import type { Run } from "../sim/run.ts";
import { formatDuration } from "../sim/time.ts";

/** Describes the design at the end of the run. Times are in simulated µs. */
export interface DesignJson {
  /** Loose ends, such as a service with nothing behind it. */
  readonly warnings: readonly { readonly component: string; readonly message: string }[];
  readonly bottleneck: string | null;
  /** Why requests failed over the whole run, most common reason first. */
  readonly failures: readonly {
    readonly reason: string;
    readonly node: string;
    readonly count: number;
    readonly message: string;
  }[];
  /** The first example of each kind of anomaly that occurred. `metric` is the ID of the metric that counts it. */
  readonly examples: readonly {
    readonly metric: string;
    readonly time: number;
    readonly message: string;
  }[];
}

export function designToJson({ scenario, world }: Run<SandboxScenario>): DesignJson {
  const { total, bottleneck, anomalies } = scenario.status(world);
  return {
    warnings: warningsOf(scenario.design).map(({ component, text }) => ({
      component,
      message: `${component} ${text}`,
    })),
    bottleneck,
    failures: total.failures.map(({ reason, node, count, text }) => ({
      reason,
      node,
      count,
      message: `${node} ${text}.`,
    })),
    examples: Object.entries(anomalies).flatMap(([metric, { first }]) =>
      first ? { metric, time: first.time, message: first.text } : [],
    ),
  };
}

export function formatDesign({ warnings, bottleneck, failures, examples }: DesignJson): string {
  return [
    ...warnings.map(({ message }) => `  warning   ${message}\n`),
    ...(bottleneck === null ? [] : [`  busiest   ${bottleneck} is the bottleneck.\n`]),
    ...failures.map(({ count, message }) => `  failed    ${count}: ${message}\n`),
    ...examples.map(
      ({ metric, time, message }) =>
        `  example   ${metric} at ${formatDuration(time)}: ${message}\n`,
    ),
  ].join("");
}
