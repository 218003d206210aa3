import { At, EDGE, SURFACE } from "../../kit/index.ts";

const FLIES = [
  { x: -34, y: -16, rotate: -20 },
  { x: 25, y: -22, rotate: 15 },
  { x: 37, y: 4, rotate: 35 },
];

/** Draws the flies around a stale dish of this size. */
export function Flies({ y, size }: { readonly y: number; readonly size: number }) {
  return (
    <At y={y} scale={size / 60}>
      {FLIES.map((place) => (
        <At key={place.x} {...place}>
          <path
            d="M0 0 C-12 -6 -3 -13 0 0 C3 -13 12 -6 0 0"
            strokeWidth={1}
            style={{ fill: SURFACE, stroke: EDGE }}
          />
          <ellipse rx={4.5} ry={3} style={{ fill: EDGE }} />
        </At>
      ))}
    </At>
  );
}
