/** The theater's scenery. */
import { memo } from "react";
import { color, EDGE, SCENERY, Scenery, tint, type Point } from "../../kit/index.ts";

/** The heights of the towers in the skyline, as fractions of the tallest one. */
const TOWERS = [0.55, 0.9, 0.65, 1, 0.5, 0.8, 0.6];
const [TOWER, SWAG, FLOOR] = [38, 44, 12];

type Size = Record<"width" | "height", number>;

/** Draws the city at night, faintly enough for text to go on top. */
function Street({ width, height }: Size) {
  const count = Math.round(width / TOWER);
  const pitch = width / count;
  const towers = Array.from({ length: count }, (_, i) => ({
    x: i * pitch,
    tall: 0.3 * height * TOWERS[i % TOWERS.length]!,
  }));
  const windows = towers.flatMap(({ x, tall }, i) =>
    Array.from({ length: Math.floor((tall - FLOOR - 6) / 15) }, (_, row) => {
      const left = x + pitch * ((i + row) % 2 ? 0.22 : 0.6);
      return `M${left} ${height - tall + 7 + 15 * row}h6v7h-6Z`;
    }),
  );
  return (
    <g stroke="none">
      <path
        d={towers
          .map(
            ({ x, tall }) => `M${x} ${height - FLOOR}V${height - tall}h${pitch}V${height - FLOOR}Z`,
          )
          .join("")}
        style={{ fill: `color-mix(in srgb, ${SCENERY.night} 78%, ${color("indigo")})` }}
      />
      <path d={windows.join("")} opacity={0.6} style={{ fill: SCENERY.sun }} />
      <path
        d={`M0 ${height - FLOOR}H${width}v${FLOOR}H${FLOOR}q${-FLOOR} 0 ${-FLOOR} ${-FLOOR}Z`}
        style={{ fill: SCENERY.metal }}
      />
    </g>
  );
}

/** Draws the night outside, the lit lobby, and the wall with its marquee lights between them. */
export const Building = memo(function Building({
  width,
  height,
  wall,
  half,
  hasCurtain = true,
}: Size & Record<"wall" | "half", number> & { readonly hasCurtain?: boolean }) {
  const lobby = width - wall - half;
  const swags = Math.round(lobby / SWAG);
  const drape = `q${-lobby / swags / 2} 20 ${-lobby / swags} 0`.repeat(swags);
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery width={wall} height={height} rx={12} fill={SCENERY.night} />
      <Street width={wall - half} height={height} />
      <path
        d={`M${wall} ${height - FLOOR}H${width}q0 ${FLOOR} ${-FLOOR} ${FLOOR}H${wall}Z`}
        style={{ fill: SCENERY.wood }}
      />
      {/* A low picture needs the top of the lobby for a gauge. */}
      {hasCurtain && height > 200 && swags > 0 && (
        <path
          d={`M${wall + half} 0H${width - 12}q12 0 12 10${drape}Z`}
          style={{ fill: SCENERY.velvet }}
        />
      )}
      <rect
        x={wall - half}
        width={2 * half}
        height={height}
        style={{ fill: tint("purple", 0.7) }}
      />
      {/* On a phone, the lights would look like the dots of a queue. */}
      {(width > 400 ? [7 - half, half - 7] : []).map((dx) => (
        <path
          key={dx}
          d={`M${wall + dx} 9 V${height - 6}`}
          strokeWidth={7}
          strokeDasharray="0 15"
          strokeLinecap="round"
          style={{ stroke: SCENERY.sun }}
        />
      ))}
      <path
        d={`M${wall - half} 0 v${height} m${2 * half} 0 V0`}
        strokeWidth={2}
        style={{ stroke: EDGE }}
      />
    </>
  );
});

/** Draws a carpet with gold edges. One with no width isn't drawn. */
export function Carpet({ from, to, width }: { from: Point; to: Point; width: number }) {
  const d = `M${from.join(" ")} L${to.join(" ")}`;
  return (
    width > 0 && (
      <g strokeLinecap="butt">
        <path d={d} strokeWidth={width + 5} style={{ stroke: SCENERY.sun }} />
        <path d={d} strokeWidth={width} style={{ stroke: SCENERY.velvet }} />
      </g>
    )
  );
}
