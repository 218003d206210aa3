import { EDGE, Explained, shade, SURFACE, tint, type Hue } from "../../kit/index.ts";

interface BlockProps {
  readonly hue: Hue;
  readonly width: number;
  readonly height: number;
  readonly isNews: boolean;
}

/** Draws one known event as a block. It has a star if only one of two vectors counts it. */
export function Block({ hue, width, height, isNews }: BlockProps) {
  return (
    <Explained
      as={
        isNews
          ? "News: an event that only one of the two vectors counts"
          : "Block: one known event, in the color of the person who did it"
      }
      forChild={isNews ? "Star: news that only one side has" : "Block: one thing that a friend did"}
    >
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={2}
        strokeWidth={1.4}
        style={{ fill: isNews ? shade(hue) : tint(hue, 0.45), stroke: EDGE }}
      />
      {isNews && (
        <path
          d="M0 -9 L5.9 9 L-9.5 -2 H9.5 L-5.9 9 Z"
          transform={`scale(${Math.min(width, height) / 25})`}
          style={{ fill: SURFACE }}
        />
      )}
    </Explained>
  );
}
