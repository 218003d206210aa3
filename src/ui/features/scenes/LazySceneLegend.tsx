import { usePage } from "../../components/lab-context.ts";
import { lazy } from "../../components/lazy.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";

const SceneLegend = lazy(() =>
  import("../overlays/Legend.tsx").then((file) => ({ default: file.SceneLegend })),
);

/** Loads the canvas's legend when a scene first shows the canvas. */
export function LazySceneLegend() {
  const showsCanvas = usePage(({ staged }) => staged?.shows === null);
  return <LazyBoundary failure={null}>{showsCanvas && <SceneLegend />}</LazyBoundary>;
}
