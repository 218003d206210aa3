import type { ReactNode } from "react";
import { At, color, EDGE, Person, SCENERY, SURFACE, tint } from "../../kit/index.ts";

/** Draws a plane with its side cut away, about 190 by 110 units. The children sit in its last free seat, at the origin. */
export function Plane({ children }: { readonly children: ReactNode }) {
  return (
    <>
      <g strokeWidth={1.5} strokeLinejoin="round" style={{ stroke: EDGE }}>
        <path d="M-86 -8 L-95 -46 h16 L-50 -28 Z" style={{ fill: color("blue") }} />
        <path
          d="M-88 -20 Q-76 -36 -52 -36 H48 Q78 -36 95 10 Q100 38 62 38 H-46 Q-82 34 -88 -20 Z"
          style={{ fill: SURFACE }}
        />
        <path d="M69 -16 h12 q6 9 9 18 H69 Z" style={{ fill: SCENERY.water }} />
        <path d="M26 33 L-22 54 H-42 L-18 33 Z" style={{ fill: color("blue") }} />
      </g>
      {[-48, 48].map((x, i) => (
        <At key={x} x={x} y={5} opacity={0.55}>
          <rect x={-15} y={-20} width={30} height={40} rx={8} style={{ fill: SCENERY.metal }} />
          <Person look={4 + i} y={3} size={32} mood="asleep" shirt="gray" />
        </At>
      ))}
      <rect
        x={-26}
        y={-29}
        width={52}
        height={58}
        rx={11}
        strokeWidth={1.5}
        style={{ fill: tint("blue", 0.35), stroke: color("blue") }}
      />
      {children}
    </>
  );
}
