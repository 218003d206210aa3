import { lazy } from "react";
import { useLab, usePage } from "../components/lab-context.ts";
import { Failure, Part } from "../components/LazyBoundary.tsx";
import { CanvasBox } from "./StageBox.tsx";

const SideBySide = lazy(() =>
  import("./TwoStages.tsx").then((file) => ({ default: file.SideBySide })),
);

/** Renders one canvas, or two during a comparison. */
export function Canvases() {
  const lab = useLab();
  const compared = usePage((page) => page.compared);
  const { companion } = lab.comparison;
  if (!compared || !companion) return <CanvasBox />;
  return (
    <Part
      fallback={<CanvasBox />}
      failure={
        <>
          <CanvasBox />
          <Failure onClose={() => lab.comparison.compare(null)} />
        </>
      }
    >
      <SideBySide compared={compared} companion={companion} />
    </Part>
  );
}
