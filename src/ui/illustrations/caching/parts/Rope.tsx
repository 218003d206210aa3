import { color, EDGE, SCENERY } from "../../kit/index.ts";

/** Draws a velvet rope between three brass posts, from the back of the hall to the front. */
export function Rope({ x, y, depth }: Record<"x" | "y" | "depth", number>) {
  const half = depth / 2 - 6;
  const sag = `q13 ${half / 2} 0 ${half}`;
  return (
    <>
      <path
        d={`M${x} ${y + 6} ${sag} ${sag}`}
        strokeWidth={6}
        style={{ fill: "none", stroke: color("bad") }}
      />
      {[0, 1, 2].map((i) => (
        <circle
          key={i}
          cx={x}
          cy={y + 6 + i * half}
          r={6.5}
          strokeWidth={2}
          style={{ fill: SCENERY.sun, stroke: EDGE }}
        />
      ))}
    </>
  );
}
