import { lazy } from "react";
import { useLab, usePage } from "../components/lab-context.ts";
import { Failure, Part } from "../components/LazyBoundary.tsx";
import { StageBox } from "./StageBox.tsx";

const TwoStages = lazy(() =>
  import("./TwoStages.tsx").then((file) => ({ default: file.TwoStages })),
);

/** The stage, alone or beside another run. */
export function Stages() {
  const lab = useLab();
  const compared = usePage((page) => page.compared);
  const { companion } = lab.comparison;
  if (!compared || !companion) return <StageBox />;
  return (
    <Part
      fallback={<StageBox />}
      failure={
        <>
          <StageBox />
          <Failure onClose={() => lab.comparison.compare(null)} />
        </>
      }
    >
      <TwoStages compared={compared} companion={companion} />
    </Part>
  );
}
