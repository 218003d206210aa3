/** This prop appears when a traveler has the whole trip. */
import { At, color, EDGE, SURFACE } from "../../kit/index.ts";

/** Draws sunglasses on a person of this size who is centered on the origin. */
export function Sunglasses({ size }: { readonly size: number }) {
  return (
    <At y={-0.19 * size} scale={size / 76}>
      <path
        d="M-20 -5 H20 M-17 -5 v4 a7.5 6.5 0 0 0 15 0 v-4 Z M2 -5 v4 a7.5 6.5 0 0 0 15 0 v-4 Z"
        strokeWidth={2}
        style={{ fill: `light-dark(${color("ink")}, ${SURFACE})`, stroke: EDGE }}
      />
    </At>
  );
}
