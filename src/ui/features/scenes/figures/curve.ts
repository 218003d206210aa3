/** Limits plots and their intervention markers to a scene's time range. */
import type { Run } from "../../../store/run.ts";
import type { Plot, Series } from "../../../../worker/messages/plots.ts";
import type { Marker } from "../../plots/Chart.tsx";

const SECOND = 1_000_000;

/** A time range, in simulated µs. */
interface Span {
  readonly from: number;
  readonly to: number;
}

/**
 * Clips a plot to the scene's time range, and extends each step series to the current time. The plot's x-axis must be
 * in seconds.
 */
export function clipToSpan(plot: Plot, span: Span, time: number): Plot {
  const [from, to, now] = [span.from, Math.max(span.to, time), time].map((at) => at / SECOND);
  const cut = (series: Series): Series => {
    const before = series.points.findLast(([x]) => x <= from!);
    const within = series.points.filter(([x]) => x > from! && x <= to!);
    const last = within.at(-1) ?? before;
    return {
      ...series,
      points: [
        ...(before ? [[from!, before[1]] as const] : []),
        ...within,
        ...(last && series.shape === "steps" ? [[now!, last[1]] as const] : []),
      ],
    };
  };
  return { ...plot, x: { ...plot.x, from: from!, to: to! }, series: plot.series.map(cut) };
}

/** Returns a marker for each intervention in the scene so far, such as `speed 25%` or `crash n1`. */
export function interventionMarkers({ rows, event }: Run, span: Span): readonly Marker[] {
  return rows.all
    .filter((row) => row.type === "intervention" && row.id <= event && row.time >= span.from)
    .map(({ time, label }) => ({ at: time / SECOND, text: label.replace(/^you: (set )?/, "") }));
}
