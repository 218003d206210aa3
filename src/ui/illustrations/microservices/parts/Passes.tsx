/** The bulkhead, drawn as a rack of passes. A thread needs one to call Recommendations. */
import { At, color, EDGE, Handle, shade, SURFACE, useEnvironment } from "../../kit/index.ts";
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

/** Draws all the passes in a row that is centered on the origin. A row with a handle grows from the left. */
export function Passes({ count, taken, width, size }: PassesProps) {
  const most = useEnvironment().dialFor("set bulkhead-size")?.stops.at(-1);
  const places = most === undefined ? count : most + 1;
  const step = Math.min(1.25 * size, width / places);
  const xOf = (i: number) => (i - (places - 1) / 2) * step;
  return (
    <>
      <Handle setting="set bulkhead-size" at={(passes) => [xOf(passes - 0.5) + 12, 0]} />
      {Array.from({ length: count }, (_, i) => (
        <At key={i} x={xOf(i)}>
          <Pass size={0.8 * step} isTaken={i < taken} />
        </At>
      ))}
    </>
  );
}
