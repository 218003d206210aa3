/**
 * Reads a lesson's metrics for display. The page and the CLI both go through here, so that a measurement is marked as
 * stale in the same way everywhere.
 */
import type { MetricValue } from "../../sim/monitor.ts";
import { SECOND, type Micros } from "../../sim/time.ts";
import type { World } from "../../sim/world.ts";
import type { LessonScenario } from "../lesson-scenario.ts";
import type { Figure } from "./figure.ts";
import type { Plot } from "./plot.ts";

type Measured = Pick<LessonScenario, "metrics" | "lab">;

/** How long data stays recent in a scenario without a lab, in simulated µs. */
const DEFAULT_WINDOW: Micros = 10 * SECOND;

/** Returns the values of all metrics. A stale value keeps its number but loses its good or bad tone. */
export function readMetricValues(scenario: Measured, world: World): readonly MetricValue[] {
  return scenario.metrics.flatMap((metric, i) =>
    metric.read(world.metrics[i], world).map((value): MetricValue => {
      const isMeasured = value.kind !== "current" && value.kind !== "computed";
      return isMeasured && value.value !== null && isStale(scenario, world, i, value.measuredAt)
        ? { ...value, tone: "plain", stale: true }
        : value;
    }),
  );
}

/** Returns the figure of each metric that draws one, keyed by the metric's ID. Only a table can be stale. */
export function readFigures(
  scenario: Measured,
  world: World,
): Readonly<Record<string, Figure | null>> {
  return Object.fromEntries(
    scenario.metrics.flatMap((metric, i) => {
      if (!metric.figure) return [];
      const figure = metric.figure(world.metrics[i], world);
      const stale = figure?.type === "table" && isStale(scenario, world, i);
      return [[metric.id, stale ? { ...figure, stale } : figure] as const];
    }),
  );
}

/** Returns the plots of all metrics. */
export function readPlots(scenario: Measured, world: World): readonly Plot[] {
  return scenario.metrics.flatMap((metric, i) => {
    const plots = metric.plots?.(world.metrics[i], world) ?? [];
    return isStale(scenario, world, i) ? plots.map((plot) => ({ ...plot, stale: true })) : plots;
  });
}

/**
 * Returns whether metric number `i` has no recent data. If the metric doesn't say when it last measured something, it's
 * stale when it has stopped changing and the system has stopped working.
 */
function isStale(
  { metrics, lab }: Measured,
  { time, activity, metrics: states, metricsChangedAt }: World,
  i: number,
  valueMeasuredAt?: Micros | null,
): boolean {
  const metric = metrics[i]!;
  const isOld = (at: Micros) => time - at > (metric.staleAfter ?? lab?.window ?? DEFAULT_WINDOW);
  const measuredAt = valueMeasuredAt ?? metric.measuredAt?.(states[i]);
  if (measuredAt !== undefined) return measuredAt !== null && isOld(measuredAt);
  if (metric.current) return false;
  const clientsStarve = activity.call > activity.success && isOld(activity.success);
  return isOld(metricsChangedAt[i] ?? 0) && (isOld(activity.delivery) || clientsStarve);
}
