import { useStore } from "zustand";
import { CompareTable } from "../features/compare/CompareTable.tsx";
import { KeyNumbers } from "../features/compare/KeyNumbers.tsx";
import { usePage, useRun, useRecording } from "../components/lab-context.ts";
import { Legend, LegendOf } from "../features/overlays/Legend.tsx";
import { ReadingsOf } from "../features/overlays/Metrics.tsx";
import type { Companion } from "../store/comparison-run.ts";
import type { Compared } from "../store/slices/comparison.ts";
import styles from "./App.module.css";
import { CompanionView } from "./CompanionView.tsx";
import { StageBox } from "./StageBox.tsx";

/** Two runs side by side. A class sees a few large numbers, a reader the whole table. */
export function TwoStages({
  compared,
  companion,
}: {
  readonly compared: Compared;
  readonly companion: Companion;
}) {
  const presenter = usePage((page) => page.presenter);
  // A recording has a legend of its own, and counts other things than its simulation.
  const recording = useRecording();
  const left = useRun((run) => run);
  const right = useStore(companion.shown);
  return (
    <>
      <div className={styles.beside}>
        <section aria-label={compared.left} className={styles.side}>
          <h2>{compared.left}</h2>
          <StageBox legend={recording !== undefined} />
          {presenter && !recording && <KeyNumbers run={left} />}
        </section>
        <section aria-label={compared.right} className={styles.side}>
          <h2>{compared.right}</h2>
          <div className={styles.stageBox}>
            {!presenter && <ReadingsOf metricValues={right.metricValues} />}
            <CompanionView companion={companion} />
            {recording && <LegendOf legend={companion.manifest?.legend ?? []} />}
          </div>
          {presenter && !recording && <KeyNumbers run={right} />}
        </section>
      </div>
      {!presenter && !recording && <Legend />}
      {!presenter && !recording && <CompareTable compared={compared} companion={companion} />}
    </>
  );
}
