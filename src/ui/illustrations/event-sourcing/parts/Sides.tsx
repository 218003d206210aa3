import { Chip, color } from "../../kit/index.ts";

/** Draws the border between the command side and the query side. */
export function Sides({ width, floor }: { readonly width: number; readonly floor: number }) {
  const [x, gap, size] = width > 500 ? [602, 21, 19] : [302, 14, 13];
  return (
    <>
      <path
        d={`M4 ${floor + 2} H${width - 4}`}
        strokeWidth={4}
        strokeDasharray="12 9"
        style={{ stroke: color("ink") }}
      />
      <Chip x={x} y={floor + 2 - gap} text="Command side ↑" hue="blue" look="solid" size={size} />
      <Chip x={x} y={floor + 2 + gap} text="Query side ↓" hue="brown" look="solid" size={size} />
    </>
  );
}
