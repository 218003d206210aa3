import { usePage } from "../../../components/lab-context.ts";
import { lazy } from "../../../components/lazy.tsx";
import type { Run } from "../../../store/run.ts";
import { getFigure } from "./built-in-figures.ts";
import { Captioned } from "./Captioned.tsx";
import type { FigureView } from "./selectors.ts";

// Only a curve needs the chart library.
const Curve = lazy(() => import("./Curve.tsx").then((file) => ({ default: file.Curve })));

export interface NamedFigureProps {
  /** The ID of a plot or of a metric that draws a figure, or the name of a built-in figure. */
  readonly name: string;
  readonly run: Run;
  readonly view: FigureView;
  readonly className: string | undefined;
  /** Whether a name that isn't a figure's refers to a plot. */
  readonly canPlot?: boolean;
}

/** Draws a figure for the current state of a run. Use it through `LazyFigure`. */
export function NamedFigure({ name, run, view, className, canPlot = true }: NamedFigureProps) {
  const manifest = usePage((page) => page.manifest);
  const isLesson = usePage((page) => page.staged !== null);
  const figure = manifest && getFigure(name, run, manifest, view);
  // A lesson's table is a record of what happened, so it doesn't go stale when the run idles.
  if (isLesson && figure?.type === "table")
    return <Captioned figure={{ ...figure, stale: false }} className={className} />;
  if (figure !== undefined) return <Captioned figure={figure} className={className} />;
  return canPlot && <Curve name={name} className={className} />;
}
