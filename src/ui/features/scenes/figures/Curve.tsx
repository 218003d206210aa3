import type { Plot } from "../../../../worker/messages/plots.ts";
import { ChildWords } from "../../../components/ChildWords.tsx";
import { usePage, useRun } from "../../../components/lab-context.ts";
import { Chart } from "../../plots/Chart.tsx";
import { usePlots } from "../../plots/Plots.tsx";
import { DataNote } from "../../overlays/DataNote.tsx";
import styles from "./Curve.module.css";
import { clipToSpan, interventionMarkers } from "./curve.ts";

interface CurveProps {
  /** The plot's id. */
  readonly name: string;
  readonly className: string | undefined;
}

/** Charts a metric from the start of the scene to the current time. Each line is labeled at its right end. */
export function Curve({ name, className }: CurveProps) {
  const plots = usePlots();
  // A plot that runs its own simulations can take seconds.
  if (!plots)
    return (
      <p className={styles.waiting} data-loading-figure>
        Computing the chart…
      </p>
    );
  const plot = plots.find(({ id }) => id === name);
  if (!plot) return null;
  return (
    <figure className={className}>
      <ChildWords>
        <figcaption>
          {plot.title}
          <DataNote of={plot} />
        </figcaption>
        <div className={styles.room}>
          <SceneChart plot={plot} />
        </div>
      </ChildWords>
    </figure>
  );
}

/**
 * Draws a plot in a lesson scene. If the x-axis is time, it shows only the scene's time range and marks the
 * interventions.
 */
function SceneChart({ plot }: { readonly plot: Plot }) {
  const run = useRun((shown) => shown);
  const span = usePage((page) => page.staged!.span);
  if (plot.x.unit !== "s") return <Chart plot={plot} variant="figure" />;
  return (
    <Chart
      plot={clipToSpan(plot, span, run.time)}
      variant="figure"
      markers={interventionMarkers(run, span)}
    />
  );
}
