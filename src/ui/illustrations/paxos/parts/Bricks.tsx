import { EDGE, tint } from "../../kit/index.ts";

const BRICKS =
  "M-30 0 H30 V-96 H-30 Z M-30 -24 H30 M-30 -48 H30 M-30 -72 H30 M0 0 V-24 M-15 -24 V-48 M15 -24 V-48 M0 -48 V-72 M-15 -72 V-96 M15 -72 V-96";

/** Draws the wall that a promise raises, from its bottom center. */
export function Bricks({ width, height }: { readonly width: number; readonly height: number }) {
  return (
    <path
      d={BRICKS}
      transform={`scale(${width / 60} ${height / 96})`}
      vectorEffect="non-scaling-stroke"
      strokeWidth={2}
      style={{ fill: tint("orange", 0.5), stroke: EDGE }}
    />
  );
}
