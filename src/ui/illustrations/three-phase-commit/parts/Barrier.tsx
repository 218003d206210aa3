import { At, color, EDGE, WHITE } from "../../kit/index.ts";

/** Draws a striped barrier across a horizontal arrow. The origin is its center. */
export function Barrier({ height }: { readonly height: number }) {
  return (
    <At scale={height / 70}>
      <rect x={-7} y={-35} width={14} height={70} rx={3} style={{ fill: WHITE }} />
      {[-28, -6, 16].map((y) => (
        <path key={y} d={`M-7 ${y + 7} l14 -9 v12 l-14 9 Z`} style={{ fill: color("bad") }} />
      ))}
      <rect
        x={-7}
        y={-35}
        width={14}
        height={70}
        rx={3}
        strokeWidth={2}
        style={{ fill: "none", stroke: EDGE }}
      />
    </At>
  );
}
