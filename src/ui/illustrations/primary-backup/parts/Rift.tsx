import { Chip, color, tint } from "../../kit/index.ts";

const TEETH = 36;

/** Draws a partition as a tear across the picture, and tints the side that is cut off above it. */
export function Rift({ y, width }: { readonly y: number; readonly width: number }) {
  const tear = Array.from(
    { length: TEETH + 1 },
    (_, i) => `${(i * width) / TEETH} ${y + (i % 2 === 0 ? 3 : -3)}`,
  ).join(" L");
  return (
    <>
      <path
        d={`M${tear} V12 q0 -12 -12 -12 H12 q-12 0 -12 12 Z`}
        style={{ fill: tint("bad", 0.14) }}
      />
      <path d={`M${tear}`} strokeWidth={3} style={{ fill: "none", stroke: color("bad") }} />
      <Chip
        x={width - (width > 500 ? 10 : 3)}
        y={y}
        anchor="end"
        text={width > 500 ? "network cut" : "cut"}
        hue="bad"
        look="solid"
        size={width > 500 ? 15 : 13}
      />
    </>
  );
}
