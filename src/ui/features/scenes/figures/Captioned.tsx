import type { Figure } from "../../../../worker/messages/frame.ts";
import { ChildWords } from "../../../components/ChildWords.tsx";
import { lazy } from "../../../components/lazy.tsx";
import { Branches } from "./Branches.tsx";
import { Cells } from "./Cells.tsx";
import { DataNote } from "../../overlays/DataNote.tsx";
import { Digraphs } from "./Digraphs.tsx";
import { Hashes } from "./Hashes.tsx";
import { Lines } from "./Lines.tsx";
import { LogLines } from "./LogLines.tsx";
import { NumberLine } from "./NumberLine.tsx";
import { Spacetime } from "./Spacetime.tsx";
import { Spans } from "./Spans.tsx";
import { isCanvasFigure, type CanvasFigure } from "./canvas-figure.ts";

const CardRows = lazy(() => import("./CardRows.tsx").then((file) => ({ default: file.CardRows })));
const BarChart = lazy(() => import("./BarChart.tsx").then((file) => ({ default: file.BarChart })));

/** Shows a figure with its title. Renders nothing for a figure that is drawn on the canvas. */
export function Captioned({
  figure,
  className,
}: {
  readonly figure: Figure | null;
  readonly className: string | undefined;
}) {
  return figure === null || isCanvasFigure(figure) ? null : (
    <figure className={className}>
      <ChildWords>
        <figcaption>{figure.title}</figcaption>
        {renderFigure(figure)}
        {"below" in figure && (
          <p data-severity={"severity" in figure ? figure.severity : undefined}>{figure.below}</p>
        )}
      </ChildWords>
      {figure.type === "table" && <DataNote of={figure} />}
    </figure>
  );
}

function renderFigure(figure: Exclude<Figure, CanvasFigure>) {
  switch (figure.type) {
    case "table":
      return <Cells figure={figure} />;
    case "cards":
      return <CardRows figure={figure} />;
    case "bars":
      return <BarChart figure={figure} />;
    case "times":
      return <Lines figure={figure} />;
    case "intervals":
      return <NumberLine figure={figure} />;
    case "spacetime":
      return <Spacetime figure={figure} />;
    case "tree":
      return <Branches figure={figure} />;
    case "graphs":
      return <Digraphs figure={figure} />;
    case "hashes":
      return <Hashes figure={figure} />;
    case "waterfall":
      return <Spans figure={figure} />;
    case "log":
      return <LogLines figure={figure} />;
  }
}
