import { useEffect, useState } from "react";
import type { Plot } from "../../../worker/messages/plots.ts";
import { useLab, useRun } from "../../components/lab-context.ts";
import { ChartPanel } from "./ChartPanel.tsx";
import { ScrollRegion } from "../../components/ScrollRegion.tsx";
import styles from "./Plots.module.css";

/** Shows the run's metrics as charts, alongside any published results. */
export function Plots() {
  const plots = usePlots();
  if (!plots) return null;
  if (plots.length === 0) return <p className={styles.quiet}>This lab has no charts.</p>;
  return (
    <ScrollRegion label="Charts" className={styles.plots}>
      {plots.map((plot) => (
        <ChartPanel key={plot.id} plot={plot} />
      ))}
    </ScrollRegion>
  );
}

/** Returns the run's plots, fetching them again whenever the run advances. Returns null until the first response. */
export function usePlots(): readonly Plot[] | null {
  const lab = useLab();
  const number = useRun((run) => run.number);
  const [plots, setPlots] = useState<readonly Plot[] | null>(null);
  useEffect(() => {
    void lab.queries.plots().then((answer) => {
      setPlots(answer);
    });
  }, [lab, number]);
  return plots;
}
