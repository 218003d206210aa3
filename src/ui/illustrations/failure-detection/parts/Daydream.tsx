import { At, color, EDGE, SURFACE } from "../../kit/index.ts";
import { CLOUD } from "./Scenery.tsx";

/** Draws a thought bubble with a dinosaur in it, above a child whose height is `size`. */
export function Daydream({ size }: { readonly size: number }) {
  return (
    <At y={-1.25 * size} scale={size / 90}>
      <g stroke={EDGE} strokeWidth={2} style={{ fill: SURFACE }}>
        <path d={CLOUD} />
        <circle cx={-8} cy={46} r={6} />
        <circle cx={-2} cy={59} r={3.5} />
      </g>
      <path
        d="M-28 -18 q0 -11 14 -11 q10 0 10 12 v14 q22 -10 32 8 q8 8 20 2 q-6 14 -22 12 v10 h-9 v-8 h-16 v8 h-9 v-12 q-8 -8 -7 -32 q-13 2 -13 -3 Z"
        style={{ fill: color("green") }}
      />
      <circle cx={-15} cy={-23} r={2} style={{ fill: SURFACE }} />
    </At>
  );
}
