import type { Run } from "../../store/run.ts";
import { MEASURES } from "../measures.ts";
import { shortNumber } from "../overlays/Metrics.tsx";
import styles from "./Compare.module.css";

/** The number of metrics that fit in large type across half of a projector screen. */
const SHOWN = 3;

/** Shows a run's first few metrics in large type, below its canvas in a side-by-side presentation. */
export function KeyMetrics({ run: { metricValues, counters } }: { readonly run: Run }) {
  const numbers = [
    ...metricValues.map(({ label, value, unit, tone, stale }) =>
      value === null
        ? { label, tone, text: "–", unit: "" }
        : { label, tone, text: shortNumber(value), unit: stale ? `${unit} (stale)` : unit },
    ),
    ...MEASURES.map(({ label, of }) => ({ label, tone: undefined, text: of(counters), unit: "" })),
  ];
  return (
    <dl aria-label="Metrics" className={styles.numbers}>
      {numbers.slice(0, SHOWN).map(({ label, tone, text, unit }) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd data-tone={tone}>
            {text} <small>{unit}</small>
          </dd>
        </div>
      ))}
    </dl>
  );
}
