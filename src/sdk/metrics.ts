/** Readings and curves of meters, each in a line. What most of them are is the default. */
import type { Axis, Series } from "./view/plot.ts";
import type { MetricValue } from "../sim/monitor.ts";
import { MILLISECOND, type Micros } from "../sim/time.ts";

/** How a reading looks otherwise than most. `tone`: whether it is good or bad, also by its value; `nodes`: of which it speaks. */
interface MetricStyle extends Partial<Pick<MetricValue, "unit" | "nodes">> {
  readonly tone?: MetricValue["tone"] | ((value: number) => MetricValue["tone"]);
}

/** Bad from there on. */
export const badAbove = (limit: number): MetricStyle => ({
  tone: (value) => (value > limit ? "bad" : "plain"),
});

/** A plain number; null: nothing measured yet. */
export function metricValue(
  id: string,
  label: string,
  value: number | null,
  { tone = "plain", ...look }: MetricStyle = {},
): MetricValue {
  const told = typeof tone === "string" ? tone : value === null ? "plain" : tone(value);
  return { id, label, value, unit: "", tone: told, ...look };
}

/** A span of simulated µs, shown in whole ms. */
export function span(
  id: string,
  label: string,
  time: Micros | null,
  look?: MetricStyle,
): MetricValue {
  const value = time === null ? null : Math.round(time / MILLISECOND);
  return metricValue(id, label, value, { unit: "ms", ...look });
}

/** How many of all, in whole percent; nothing while there are none. */
export function share(
  id: string,
  label: string,
  part: number,
  all: number,
  look?: MetricStyle,
): MetricValue {
  const value = all === 0 ? null : Math.round((100 * part) / all);
  return metricValue(id, label, value, { unit: "%", ...look });
}

/** A count of what should not happen: good while there is none of it. */
export function errorCount(id: string, label: string, count: number): MetricValue {
  return metricValue(id, label, count, { tone: count > 0 ? "bad" : "good" });
}

/** The value below which this share of the sorted values lies: the nearest rank; null of nothing. */
export function percentile(sorted: readonly number[], share: number): number | null {
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? null;
}

/** An axis that counts something, unless it says another unit. */
export function axis(label: string, more: Partial<Omit<Axis, "label">> = {}): Axis {
  return { label, unit: "", ...more };
}

type Curve = (
  id: string,
  label: string,
  shape: Series["shape"],
  points: Series["points"],
) => Series;

/** What this run has shown. */
export const measured: Curve = (id, label, shape, points) => ({
  id,
  label,
  kind: "measured",
  shape,
  points,
});

/** What a paper or a formula says. */
export const published: Curve = (id, label, shape, points) => ({
  id,
  label,
  kind: "published",
  shape,
  points,
});
