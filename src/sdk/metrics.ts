/** One-line constructors for metric values, axes, and plot series. */
import type { Axis, Series } from "./view/plot.ts";
import type { MetricValue } from "../sim/monitor.ts";
import { MILLISECOND, type Micros } from "../sim/time.ts";

/**
 * Display options for a metric value. `tone` marks it as good or bad and can depend on the value. `nodes` lists the
 * nodes that it describes.
 */
interface MetricStyle extends Partial<
  Pick<MetricValue, "unit" | "nodes" | "kind" | "measuredAt" | "note" | "wrongAnswers">
> {
  readonly tone?: MetricValue["tone"] | ((value: number) => MetricValue["tone"]);
}

/** Returns a style that marks values above `limit` as bad. */
export const badAbove = (limit: number): MetricStyle => ({
  tone: (value) => (value > limit ? "bad" : "plain"),
});

/** Creates a metric value, unitless by default. Pass null if nothing has been measured yet. */
export function metricValue(
  id: string,
  label: string,
  value: number | null,
  { tone = "plain", ...style }: MetricStyle = {},
): MetricValue {
  const resolvedTone = typeof tone === "string" ? tone : value === null ? "plain" : tone(value);
  return { id, label, value, unit: "", tone: resolvedTone, ...style };
}

/** Creates a metric value from a duration in simulated µs, rounded to whole ms. */
export function durationValue(
  id: string,
  label: string,
  time: Micros | null,
  style?: MetricStyle,
): MetricValue {
  const value = time === null ? null : Math.round(time / MILLISECOND);
  return metricValue(id, label, value, { unit: "ms", ...style });
}

/** Creates a metric value that shows `part` as a whole percentage of `all`. The value is null while `all` is 0. */
export function percentValue(
  id: string,
  label: string,
  part: number,
  all: number,
  style?: MetricStyle,
): MetricValue {
  const value = all === 0 ? null : Math.round((100 * part) / all);
  return metricValue(id, label, value, { unit: "%", ...style });
}

/**
 * Creates a value that comes from a formula. It has a number only while the formula's assumptions hold.
 *
 * @param fault - The assumption that fails, as a clause such as `db is down`, or null if they all hold.
 */
export function computedValue(
  id: string,
  label: string,
  value: number | null,
  fault: string | null,
  style?: MetricStyle,
): MetricValue {
  const note = fault === null ? {} : { note: formulaNote(fault) };
  const shown = fault === null ? value : null;
  return metricValue(id, label, shown, { ...style, ...note, kind: "computed" });
}

/** Returns the sentence that replaces a computed value in a table or plot when one of its assumptions fails. */
export function formulaNote(fault: string): string {
  return `The formula doesn’t apply, because ${fault}.`;
}

/** Creates a metric value that counts errors. It is marked good at zero and bad otherwise. */
export function errorCount(id: string, label: string, count: number): MetricValue {
  return metricValue(id, label, count, { tone: count > 0 ? "bad" : "good" });
}

/** Returns the nearest-rank percentile of an ascending list, or null if the list is empty. `fraction` is from 0 to 1. */
export function percentile(sorted: ArrayLike<number>, fraction: number): number | null {
  return sorted[Math.max(0, Math.ceil(fraction * sorted.length) - 1)] ?? null;
}

/** Creates a plot axis, unitless by default. */
export function axis(label: string, more: Partial<Omit<Axis, "label">> = {}): Axis {
  return { label, unit: "", ...more };
}

type Curve = (
  id: string,
  label: string,
  shape: Series["shape"],
  points: Series["points"],
) => Series;

/** Creates a series of values measured in this run. */
export const measuredSeries: Curve = (id, label, shape, points) => ({
  id,
  label,
  kind: "measured",
  shape,
  points,
});

/** Creates a series of reference values from a paper or a formula. */
export const publishedSeries: Curve = (id, label, shape, points) => ({
  id,
  label,
  kind: "published",
  shape,
  points,
});
