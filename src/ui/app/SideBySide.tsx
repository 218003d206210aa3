import { useStore } from "zustand";
import { CompareTable } from "../features/compare/CompareTable.tsx";
import { KeyMetrics } from "../features/compare/KeyMetrics.tsx";
import { usePage, useRun, useRecording } from "../components/lab-context.ts";
import { Legend, LegendList } from "../features/overlays/Legend.tsx";
import { MetricList } from "../features/overlays/Metrics.tsx";
import { DesignMetrics } from "../features/sandbox/DesignMetrics.tsx";
import sandbox from "../features/sandbox/Sandbox.module.css";
import type { ComparisonRun } from "../store/comparison-run.ts";
import type { Compared } from "../store/slices/comparison.ts";
import styles from "./Workspace.module.css";
import { ComparisonCanvas } from "./ComparisonCanvas.tsx";
import { CanvasBox } from "./CanvasBox.tsx";

/**
 * Shows two runs side by side. Presenter mode shows a few key metrics in large type instead of the full table of
 * metrics.
 */
export function SideBySide({
  compared,
  comparisonRun,
}: {
  readonly compared: Compared;
  readonly comparisonRun: ComparisonRun;
}) {
  const presenter = usePage((page) => page.presenter);
  // When a recording is compared with its simulation, each side gets its own legend. The table of metrics is hidden,
  // because the two sides have different metrics.
  const recording = useRecording();
  const left = useRun((run) => run);
  const right = useStore(comparisonRun.shown);
  const isDesign = left.status !== null;
  return (
    <>
      <div className={styles.beside}>
        <section aria-label={compared.left} className={styles.side}>
          <h2>{compared.left}</h2>
          <CanvasBox legend={recording !== undefined} />
          {presenter && !recording && !isDesign && <KeyMetrics run={left} />}
        </section>
        <section aria-label={compared.right} className={styles.side}>
          <h2>{compared.right}</h2>
          <div className={styles.canvasBox}>
            {!presenter && !isDesign && <MetricList metricValues={right.metricValues} />}
            {isDesign && (
              <div className={styles.overlay}>
                <div className={sandbox.top}>
                  <DesignMetrics run={right} />
                </div>
              </div>
            )}
            <ComparisonCanvas comparisonRun={comparisonRun} />
            {recording && <LegendList manifest={comparisonRun.manifest} />}
          </div>
          {presenter && !recording && !isDesign && <KeyMetrics run={right} />}
        </section>
      </div>
      {!presenter && !recording && <Legend />}
      {!presenter && !recording && (
        <CompareTable compared={compared} comparisonRun={comparisonRun} />
      )}
    </>
  );
}
