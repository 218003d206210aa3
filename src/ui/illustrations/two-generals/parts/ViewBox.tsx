import { color, SURFACE, tint, type Hue } from "../../kit/index.ts";

interface ViewBoxProps {
  readonly width: number;
  readonly height: number;
  readonly hue: Hue;
  readonly isLit: boolean;
}

/** Draws the box that spans the nights that a general can't tell apart, centered on the origin. */
export function ViewBox({ width, height, hue, isLit }: ViewBoxProps) {
  return (
    <rect
      x={-width / 2}
      y={-height / 2}
      width={width}
      height={height}
      rx={10}
      strokeWidth={isLit ? 3 : 1.5}
      style={{ fill: isLit ? tint(hue, 0.28) : SURFACE, stroke: color(hue) }}
    />
  );
}
