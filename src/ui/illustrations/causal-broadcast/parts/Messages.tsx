/** A chat bubble and a timestamp. Both use the color of each member's shirt. */
import type { Line } from "../../../../protocols/causal-broadcast/phones.ts";
import { color, shade, SURFACE, Text, tint, useEnvironment, type Hue } from "../../kit/index.ts";

const HUES: Readonly<Record<string, Hue>> = { ann: "blue", bob: "purple", cat: "orange" };

export const hueFor = (id: string): Hue => HUES[id] ?? "gray";

const fontOf = (cell: number): number => Math.max(13, 0.72 * cell);

/** Returns the width of each of a vector's entries, which is `cell` unless their digits need more. */
export function entryWidth(vector: Line["vector"], cell: number): number {
  const digits = String(Math.max(...Object.values(vector))).length;
  return Math.max(cell, 0.6 * fontOf(cell) * digits + 4);
}

/** Identifies a message, even if another one has the same text. */
export const keyOf = ({ sender, vector }: Line): string => `${sender} ${vector[sender]}`;

/** Draws a vector's three entries. A zero is pale. */
export function Stamp({
  vector,
  cell,
  circled = [],
}: {
  readonly vector: Line["vector"];
  readonly cell: number;
  /** The members whose entries the learner should compare. */
  readonly circled?: readonly string[];
}) {
  const [half, width] = [0.52 * cell, entryWidth(vector, cell)];
  const entries = Object.entries(vector).map(([id, count], i) => (
    <g key={id} transform={`translate(${(i - 1) * width} 0)`}>
      <rect
        x={-width / 2}
        y={-half}
        width={width}
        height={2 * half}
        rx={3}
        style={{ fill: count > 0 ? shade(hueFor(id)) : tint(hueFor(id), 0.22), stroke: SURFACE }}
      />
      <Text text={String(count)} size={fontOf(cell)} fill={count > 0 ? SURFACE : "var(--ink)"} />
    </g>
  ));
  return (
    <>
      {entries}
      {Object.keys(vector).map(
        (id, i) =>
          circled.includes(id) && (
            <rect
              key={id}
              x={(i - 1.5) * width - 2}
              y={-half - 2}
              width={width + 4}
              height={2 * half + 4}
              rx={6}
              strokeWidth={2.6}
              style={{ fill: "none", stroke: color("bad") }}
            />
          ),
      )}
    </>
  );
}

interface BalloonProps {
  readonly width: number;
  readonly height: number;
  readonly hue: Hue;
  /** The side of the tail: −1 for left, and 1 for right. */
  readonly side: number;
  readonly isDashed?: boolean;
}

/** Draws an empty chat bubble around the origin. For a child, it's a postcard. */
export function Balloon({ width, height, hue, side, isDashed }: BalloonProps) {
  const [x, y] = [width / 2, height / 2];
  const { isForChild } = useEnvironment();
  return (
    <path
      d={
        isForChild
          ? `M${-x} ${-y} H${x} V${y} H${-x} Z`
          : `M${8 - x} ${-y} H${x - 8} q8 0 8 8 V${y - 7} l5 7 H${8 - x} q-8 0 -8 -8 V${8 - y} q0 -8 8 -8 Z`
      }
      transform={`scale(${side} 1)`}
      strokeWidth={1.8}
      strokeDasharray={isDashed ? "4 3" : undefined}
      style={{ fill: isDashed ? SURFACE : tint(hue, 0.18), stroke: color(hue) }}
    />
  );
}
