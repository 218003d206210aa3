/** This close-up shows where a read sent the band: to a full house, or to a dark hall with empty seats. */
import {
  At,
  Chip,
  color,
  EDGE,
  Head,
  hueOf,
  Person,
  SCENERY,
  useEnvironment,
} from "../../kit/index.ts";
import type { Arrival } from "./arrival.ts";
import { Landmark } from "./Skyline.tsx";

/** An unlit hall is dark in both themes. */
const DARK = `light-dark(${EDGE}, black)`;
/** The distance between two seats, and between two rows. */
const [SEAT, ROW] = [34, 34];

interface Box {
  readonly width: number;
  readonly height: number;
}

function Confetti({ width, height }: Box) {
  return Array.from({ length: Math.round(height / 7) }, (_, i) => (
    <At
      key={i}
      x={(((i * 0.618) % 1) - 0.5) * 0.8 * width}
      y={12 + ((i * 0.414) % 1) * (height - 20)}
      rotate={i * 47}
    >
      <rect width={8} height={4} rx={1} style={{ fill: color(hueOf(i)) }} />
    </At>
  ));
}

/** Draws the rows of seats from y = 0 down, with a fan in each seat if the show is here. */
function Seats({ width, rows, isEmpty }: { width: number; rows: number; isEmpty: boolean }) {
  return Array.from({ length: rows }, (_, row) => {
    const count = Math.floor((width - 8) / SEAT) - (row % 2);
    return Array.from({ length: count }, (_seat, i) => (
      <At key={`${row} ${i}`} x={(i - (count - 1) / 2) * SEAT} y={(row + 0.5) * ROW}>
        <path
          d="M-11 8 v-13 q0 -7 7 -7 h8 q7 0 7 7 v13 Z M-14 6 h28 v7 h-28 Z"
          strokeWidth={1.5}
          opacity={isEmpty ? 0.55 : 1}
          style={{ fill: isEmpty ? SCENERY.metal : SCENERY.velvet, stroke: isEmpty ? DARK : EDGE }}
        />
        {!isEmpty && <Head look={((i + 2 * row) % 5) + 3} mood="happy" y={-3} size={27} />}
      </At>
    ));
  });
}

/** The origin is the middle of the hall's top edge. */
export function Hall({ arrival, width, height }: Box & { arrival: Arrival }) {
  const { city, client, isAstray } = arrival;
  const { isForChild } = useEnvironment();
  const half = width / 2;
  const rows = height > 250 ? 5 : 1;
  const floor = height - rows * ROW - 20;
  const size = Math.min(0.52 * width, 0.68 * floor);
  const frame = { x: -half, width, height, rx: 8 };
  const lit = isForChild ? SCENERY.grass : SCENERY.dawn;
  return (
    <>
      <rect {...frame} style={{ fill: isAstray ? DARK : lit }} />
      <path
        d={`M-10 0 h20 L${0.62 * size} ${floor} H${-0.62 * size} Z`}
        opacity={isAstray ? 0.4 : 0.7}
        style={{ fill: isAstray ? SCENERY.metal : SCENERY.sun }}
      />
      {!isAstray && <Confetti width={width} height={floor} />}
      {!isForChild &&
        [-1, 1].map((side) => (
          <path
            key={side}
            d={`M${side * half} 2 h${-side * 0.24 * width} q0 ${0.4 * floor} ${side * 0.19 * width} ${0.6 * floor} V${floor} H${side * half} Z`}
            strokeWidth={2}
            opacity={isAstray ? 0.3 : 1}
            style={{ fill: isAstray ? SCENERY.metal : SCENERY.velvet, stroke: EDGE }}
          />
        ))}
      {rows > 1 ? (
        <Landmark city={city} x={0} y={(floor - size) / 2 + 12} size={72} />
      ) : (
        <Landmark city={city} x={-0.5 * size - 26} y={floor - 22} size={44} />
      )}
      <At y={floor - size / 2}>
        <Person id={client.id} mood={isAstray ? "sad" : "happy"} size={size} />
      </At>
      <rect x={-half} y={floor} width={width} height={10} style={{ fill: SCENERY.wood }} />
      <At y={floor + 16}>
        <Seats width={width} rows={rows} isEmpty={isAstray} />
      </At>
      <rect
        {...frame}
        strokeWidth={4}
        style={{ fill: "none", stroke: color(isAstray ? "bad" : "good") }}
      />
      <Chip
        y={19}
        text={isAstray ? `${city}: empty` : `show: ${city}`}
        hue={isAstray ? "bad" : "good"}
        look="solid"
        size={16}
      />
    </>
  );
}
