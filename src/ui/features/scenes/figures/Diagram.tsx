import type { Figure } from "../../../../worker/messages/frame.ts";
import { Branches } from "./Branches.tsx";
import { Digraphs } from "./Digraphs.tsx";
import { Hashes } from "./Hashes.tsx";
import { Lines } from "./Lines.tsx";
import { LogLines } from "./LogLines.tsx";
import { NumberLine } from "./NumberLine.tsx";
import { Spacetime } from "./Spacetime.tsx";
import { Spans } from "./Spans.tsx";
import type { CanvasFigure } from "./canvas-figure.ts";

type DiagramFigure = Exclude<
  Figure,
  CanvasFigure | { readonly type: "table" | "cards" | "bars" | "illustration" }
>;

/** Draws the less common types of figure, which load separately from tables and close-ups. */
export function Diagram({ figure }: { readonly figure: DiagramFigure }) {
  switch (figure.type) {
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
