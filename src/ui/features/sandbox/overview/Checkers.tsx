import { Check, X } from "lucide-react";
import type { Leveled } from "../../../../sandbox/content/diagnosis/finding.ts";
import type { Anomaly } from "../../../../worker/messages/index.ts";
import { numeral } from "../../../../sim/text/plural.ts";
import type { Status } from "../../../../worker/messages/frame.ts";
import { textFor } from "../../../../worker/messages/level.ts";
import { useLab, usePage } from "../../../components/lab-context.ts";
import { getTraces } from "../../../store/traces.ts";
import styles from "./Overview.module.css";

const LABELS: Readonly<Record<Anomaly, Leveled>> = {
  "lost-writes": { five: "Notes lost", student: "Lost writes" },
  "stale-reads": { five: "Old answers", student: "Stale reads" },
  "double-charges": { five: "Paid twice", student: "Double charges" },
  oversold: { five: "Sold too many", student: "Oversold" },
};

/** Shows each checker's count since the run began, and offers to replay its first example. */
export function Checkers({ anomalies }: Pick<Status, "anomalies">) {
  const lab = useLab();
  const level = usePage((page) => page.level);
  return (
    <section aria-label="Wrong results">
      <h2>{level === "five" ? "Mistakes so far" : "Wrong results so far"}</h2>
      <ul className={styles.checkers}>
        {(Object.keys(LABELS) as Anomaly[]).map((id) => {
          const { count } = anomalies[id];
          const label = textFor(level, LABELS[id]);
          return (
            <li key={id} data-found={count > 0}>
              {count > 0 ? <X aria-hidden="true" /> : <Check aria-hidden="true" />}
              <span>{label}</span>
              {count > 0 && (
                <button
                  type="button"
                  className={styles.link}
                  aria-label={`Replay it: ${label}`}
                  onClick={() => void getTraces(lab).replay(id)}
                >
                  Replay it
                </button>
              )}
              <b>{numeral(count)}</b>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
