import { color, SURFACE, tint } from "../../kit/index.ts";

/** Draws a plain face, so that only its color and its mouth stand out in a crowd. */
export function Face({ size, isSlow }: { readonly size: number; readonly isSlow: boolean }) {
  return (
    <g transform={`scale(${size / 30})`}>
      <circle r={15} style={{ fill: isSlow ? color("bad") : tint("good", 0.3) }} />
      <path
        d={`M-5 -5 v2 M5 -5 v2 ${isSlow ? "M-6 8 q6 -7 12 0" : "M-7 4 q7 8 14 0"}`}
        strokeWidth={2.4}
        strokeLinecap="round"
        style={{ fill: "none", stroke: isSlow ? SURFACE : color("good") }}
      />
    </g>
  );
}
