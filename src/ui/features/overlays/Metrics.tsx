import type { Run } from "../../store/run.ts";
import { usePage, useRun } from "../../components/lab-context.ts";
import styles from "./OverStage.module.css";

/** More than this do not fit in the corner without covering a node. */
const IN_THE_CORNER = 3;

/** The numbers worth watching of the run on the stage. */
export function Readings() {
  return <ReadingsOf metricValues={useRun((run) => run.metricValues)} />;
}

/** A few in the corner of the stage, many in a line above it. */
export function ReadingsOf({ metricValues: all }: { readonly metricValues: Run["metricValues"] }) {
  const large = usePage((page) => page.presenter);
  if (all.length === 0) return null;
  const many = large || all.length > IN_THE_CORNER;
  // In a line that wraps, what is not measured yet only takes room.
  const metricValues = many ? all.filter((reading) => reading.value !== null) : all;
  return (
    <dl aria-label="Metrics" className={many ? styles.line : styles.readings}>
      {metricValues.map((reading) => (
        <div key={reading.id}>
          <dt>{reading.label}</dt>
          <dd data-tone={reading.tone}>
            {reading.value === null ? "–" : shortNumber(reading.value)}
            {reading.value !== null && reading.unit !== "" && <span>{unitText(reading.unit)}</span>}
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** As many decimals as the meter gives, at most two. */
export function shortNumber(value: number): string {
  return String(Number(value.toFixed(2)));
}

/** Returns a unit as it follows a number: `60%`, but `60 ms`. */
export function unitText(unit: string): string {
  return unit === "%" || unit === "" ? unit : ` ${unit}`;
}
