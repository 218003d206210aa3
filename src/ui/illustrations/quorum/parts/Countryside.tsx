/** The hills and the road behind the cities. */
import { EDGE, SCENERY, Scenery, SURFACE } from "../../kit/index.ts";

/** The height of the road. */
export const ROAD = 22;

interface CountrysideProps {
  readonly width: number;
  /** How far the sky reaches above the road. */
  readonly sky: number;
}

/** Draws the scenery. The origin is the left end of the road's upper edge. */
export function Countryside({ width, sky }: CountrysideProps) {
  const [span, rise] = [width / 4, 0.55 * sky];
  return (
    <>
      <Scenery y={-sky} width={width} height={sky} fill={SCENERY.sky} />
      <path
        d={`M0 0 v${-0.5 * rise} q${span / 2} ${-0.5 * rise} ${span} 0 t${span} 0 t${span} 0 t${span} 0 V0 Z`}
        style={{ fill: SCENERY.grass }}
      />
      <path
        d={`M0 0 v${-0.22 * rise} q${span} ${0.25 * rise} ${2 * span} 0 t${2 * span} 0 V0 Z`}
        style={{ fill: SCENERY.hill }}
      />
      <path
        d={`M0 0 H${width} V${ROAD - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
        style={{ fill: SCENERY.metal }}
      />
      <path
        d={`M14 ${ROAD / 2} H${width - 14}`}
        strokeWidth={2}
        strokeDasharray="14 14"
        style={{ stroke: SURFACE }}
      />
    </>
  );
}

/** Draws the warehouse that the orders leave from. It stands on the origin. */
export function Warehouse() {
  return (
    <g strokeWidth={1.8} style={{ stroke: EDGE }}>
      <path d="M-36 0 V-46 L0 -60 L36 -46 V0 Z" style={{ fill: SCENERY.wood }} />
      <path d="M-25 0 V-38 H25 V0 Z M-25 -32 H25 M-25 -26 H25" style={{ fill: SCENERY.stone }} />
    </g>
  );
}
