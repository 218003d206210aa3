/** These props appear when a traveler has the whole trip. */
import { At, color, EDGE, SCENERY, SURFACE } from "../../kit/index.ts";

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

/** Draws a smiling sun, which has its own sunglasses. */
export function Sun(place: { readonly x: number; readonly y: number; readonly scale: number }) {
  return (
    <At {...place}>
      <circle
        r={32}
        pathLength={60}
        strokeWidth={9}
        strokeDasharray="1 4"
        strokeLinecap="butt"
        style={{ fill: "none", stroke: color("orange") }}
      />
      <circle r={23} strokeWidth={2} style={{ fill: SCENERY.sun, stroke: color("orange") }} />
      <path d="M-9 9 Q0 18 9 9" strokeWidth={2} style={{ fill: "none", stroke: EDGE }} />
      <At y={10}>
        <Sunglasses size={76} />
      </At>
    </At>
  );
}
