import { Chip, Partition, tint, zigzag } from "../../kit/index.ts";

const TEETH = 36;

/** Draws a partition as a tear across the picture, and tints the side that is cut off above it. */
export function Rift({ y, width }: { readonly y: number; readonly width: number }) {
  const tear = zigzag([0, y + 3], [width, y + 3], width / TEETH, [0, -6]).join(" ");
  return (
    <>
      <path
        d={`M${tear} V12 q0 -12 -12 -12 H12 q-12 0 -12 12 Z`}
        style={{ fill: tint("bad", 0.14) }}
      />
      <Partition path={`M${tear}`} look="crack" thickness={3} />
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
