import type { Run } from "../../store/run.ts";
import { usePage, useRun } from "../../components/lab-context.ts";
import styles from "./Overlays.module.css";

/** The number of metrics that fit in the corner without covering a node. */
const MAX_IN_CORNER = 3;

/** Shows the metrics of the run on the canvas. */
export function Metrics() {
  return <MetricList metricValues={useRun((run) => run.metricValues)} />;
}

/** Shows a few metrics in the corner of the canvas, or many in a row above it. */
export function MetricList({ metricValues: all }: { readonly metricValues: Run["metricValues"] }) {
  const large = usePage((page) => page.presenter);
  if (all.length === 0) return null;
  const many = large || all.length > MAX_IN_CORNER;
  // The row wraps, so save space by omitting metrics that have no value yet.
  const metricValues = many ? all.filter((metric) => metric.value !== null) : all;
  return (
    <dl aria-label="Metrics" className={many ? styles.line : styles.metrics}>
      {metricValues.map((metric) => (
        <div key={metric.id}>
          <dt>{metric.label}</dt>
          <dd data-tone={metric.tone}>
            {metric.value === null ? "–" : shortNumber(metric.value)}
            {metric.value !== null && metric.unit !== "" && <span>{unitText(metric.unit)}</span>}
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** Formats a number with at most two decimals and no trailing zeros. */
export function shortNumber(value: number): string {
  return String(Number(value.toFixed(2)));
}

/** Returns a unit as it follows a number: `60%`, but `60 ms`. */
export function unitText(unit: string): string {
  return unit === "%" || unit === "" ? unit : ` ${unit}`;
}
