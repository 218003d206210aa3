import type { Run } from "../../store/run.ts";
import { MEASURES } from "../measures.ts";
import { shortNumber } from "../overlays/Metrics.tsx";
import styles from "./Compare.module.css";

/** More do not fit under half a wall in large type. */
const SHOWN = 3;

/** Under one of two presented runs: the lesson's first readings, as the largest text on the screen. */
export function KeyNumbers({ run: { metricValues, counters } }: { readonly run: Run }) {
  const numbers = [
    ...metricValues.map(({ label, value, unit, tone }) =>
      value === null
        ? { label, tone, text: "–", unit: "" }
        : { label, tone, text: shortNumber(value), unit },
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
