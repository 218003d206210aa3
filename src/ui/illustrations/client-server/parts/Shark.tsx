/** The movie's star, who comes up through a manhole to eat a lost message. */
import { EDGE, SCENERY, SURFACE } from "../../kit/index.ts";

/** Draws a shark whose open jaws surround the origin. */
export function Shark() {
  return (
    <g strokeWidth={2} style={{ stroke: EDGE, fill: SCENERY.metal }}>
      <ellipse cy={131} rx={58} ry={11} strokeWidth={4} style={{ fill: SCENERY.water }} />
      <path d="M-44 66 Q-68 82 -76 112 Q-58 104 -36 110 Z M36 82 Q60 90 66 112 Q48 110 30 104 Z" />
      <path
        d="M-42 -14 l16 1 l-7 13 l16 1 l-7 13 l16 1 l-7 13 l15 1 L0 50 Z M44 12 l-15 -2 l4 13 l-15 -2 l4 13 l-15 -2 L6 50 Z"
        strokeWidth={1.5}
        style={{ fill: SURFACE }}
      />
      <path d="M-32 134 Q-70 50 -50 -28 L-4 44 Q3 52 11 44 L48 6 Q54 70 30 134 Q0 141 -32 134 Z" />
      <path d="M48 6 Q54 70 30 134 L10 137 Q28 80 22 33 Z" style={{ fill: SCENERY.paper }} />
      <path d="M-24 74 q12 6 24 0 M-23 84 q11 6 22 0 M-22 94 q10 6 20 0" fill="none" />
      <circle cx={-35} cy={36} r={8} style={{ fill: SURFACE }} />
      <circle cx={-32} cy={33} r={2.5} style={{ fill: EDGE }} />
    </g>
  );
}
