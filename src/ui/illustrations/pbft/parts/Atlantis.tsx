/** This file draws what awaits a client who believes that the gold is in Atlantis. */
import { At, color, EDGE, Emblem, SCENERY } from "../../kit/index.ts";
import { City } from "./City.tsx";

const FISH = [
  [-34, -96],
  [44, -122],
  [-6, -140],
] as const;

/** Draws the sunken city and its residents, standing on the origin. */
export function Seabed() {
  return (
    <>
      <City name="Atlantis" scale={2.8} />
      <Emblem name="lobster" x={-98} y={-22} size={44} />
      {FISH.map(([x, y]) => (
        <At key={x} x={x} y={y}>
          <path
            d="M16 0 Q4 -16 -10 -2 L-19 -9 V9 L-10 2 Q4 16 16 0 Z"
            strokeWidth={1.5}
            style={{ fill: SCENERY.sun, stroke: EDGE }}
          />
          <circle cx={8} cy={-2} r={1.6} style={{ fill: EDGE }} />
        </At>
      ))}
    </>
  );
}

/** Draws a diving mask and a snorkel for a person of this size at the origin. */
export function Snorkel({ size }: { readonly size: number }) {
  return (
    <At scale={size / 58}>
      <g strokeWidth={3} style={{ fill: "none", stroke: color("orange") }}>
        <rect x={-14} y={-19} width={28} height={13} rx={6} />
        <path d="M1 -1 H13 q8 0 8 -8 V-36 h5" strokeWidth={4.5} />
      </g>
    </At>
  );
}
