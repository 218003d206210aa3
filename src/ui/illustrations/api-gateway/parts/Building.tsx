import { EDGE, SCENERY, Scenery } from "../../kit/index.ts";

/** Draws the night outside, the lit lobby, and the wall with its marquee lights between them. */
export function Building({
  width,
  height,
  wall,
  half,
}: Record<"width" | "height" | "wall" | "half", number>) {
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery width={wall} height={height} rx={12} fill={SCENERY.night} />

      <rect x={wall - half} width={2 * half} height={height} style={{ fill: SCENERY.velvet }} />
      {/* On a phone, the lights would look like the dots of a queue. */}
      {(width > 500 ? [7 - half, half - 7] : []).map((dx) => (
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
}
