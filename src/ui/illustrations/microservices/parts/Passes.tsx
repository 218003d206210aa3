/** The bulkhead, drawn as a rack of passes. A thread needs one to call Recommendations. */
import { At, color, EDGE, shade, SURFACE } from "../../kit/index.ts";
import { hueAt } from "./props.tsx";

/** Draws a pass, or the empty place that it was taken from. */
export function Pass({ size, isTaken }: { readonly size: number; readonly isTaken?: boolean }) {
  const hue = hueAt("recs");
  return (
    <g transform={`scale(${size / 24})`} strokeWidth={1.4}>
      <path
        d="M-12 -8 H12 v5 a3 3 0 0 0 0 6 v5 H-12 v-5 a3 3 0 0 0 0 -6 Z"
        strokeDasharray={isTaken ? "2 3" : undefined}
        style={isTaken ? { fill: "none", stroke: color(hue) } : { fill: SURFACE, stroke: EDGE }}
      />
      {!isTaken && (
        <rect x={-7} y={-5} width={14} height={10} rx={2} style={{ fill: shade(hue) }} />
      )}
    </g>
  );
}

interface PassesProps {
  readonly count: number;
  readonly taken: number;
  readonly width: number;
  readonly size: number;
}

/** Draws all the passes in a row that is centered on the origin. */
export function Passes({ count, taken, width, size }: PassesProps) {
  const step = Math.min(1.25 * size, width / count);
  return Array.from({ length: count }, (_, i) => (
    <At key={i} x={(i - (count - 1) / 2) * step}>
      <Pass size={0.8 * step} isTaken={i < taken} />
    </At>
  ));
}
