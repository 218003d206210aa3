/** What sits in the middle of the campground. */
import { color, EDGE, SCENERY } from "../../kit/index.ts";

export function Campfire() {
  return (
    <g>
      <path d="M-34 36 L34 20 M-34 20 L34 36" strokeWidth={11} style={{ stroke: EDGE }} />
      <path
        d="M0 24 C-44 18 -18 -14 -12 -22 L-6 -10 L4 -44 C16 -18 46 16 0 24"
        style={{ fill: color("orange") }}
      />
      <path d="M0 22 C-20 18 -6 2 2 -10 C6 2 20 18 0 22" style={{ fill: SCENERY.sun }} />
    </g>
  );
}
