/** What sits in the middle of the table, or of the campground. */
import { color, EDGE, SCENERY } from "../../kit/index.ts";

export function RandomPick() {
  return (
    <g strokeWidth={2} style={{ fill: SCENERY.sand, stroke: SCENERY.wood }}>
      <circle r={62} strokeDasharray="2 8" strokeWidth={4} style={{ fill: "none" }} />
      <g transform="translate(-22 6) rotate(-14)">
        <rect x={-19} y={-19} width={38} height={38} rx={8} />
        <path d="M-9 -9 h0.1 M0 0 h0.1 M9 9 h0.1" strokeWidth={8} />
      </g>
      <g transform="translate(24 -6) rotate(18)">
        <rect x={-19} y={-19} width={38} height={38} rx={8} />
        <path d="M-9 -9 h0.1 M9 -9 h0.1 M-9 9 h0.1 M9 9 h0.1" strokeWidth={8} />
      </g>
    </g>
  );
}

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
