import { lazy } from "react";
import { useLab, usePage } from "../components/lab-context.ts";
import { LoadError, LazyBoundary } from "../components/LazyBoundary.tsx";
import { CanvasBox } from "./CanvasBox.tsx";

const SideBySide = lazy(() =>
  import("./SideBySide.tsx").then((file) => ({ default: file.SideBySide })),
);

/** Renders one canvas, or two during a comparison. */
export function Canvases() {
  const lab = useLab();
  const compared = usePage((page) => page.compared);
  const { comparisonRun } = lab.comparison;
  if (!compared || !comparisonRun) return <CanvasBox />;
  return (
    <LazyBoundary
      fallback={<CanvasBox />}
      failure={
        <>
          <CanvasBox />
          <LoadError onClose={() => lab.comparison.compare(null)} />
        </>
      }
    >
      <SideBySide compared={compared} comparisonRun={comparisonRun} />
    </LazyBoundary>
  );
}
