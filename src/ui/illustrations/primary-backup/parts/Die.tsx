import { At, EDGE, SURFACE } from "../../kit/index.ts";

interface DieProps {
  /** The roll is 1, 2, or 3. */
  readonly roll: number;
  readonly size: number;
}

/** Draws the face of a die around the origin. */
export function Die({ roll, size }: DieProps) {
  const pips = Array.from({ length: roll }, (_, i) => 8 * (i - (roll - 1) / 2));
  return (
    <At scale={size / 30} rotate={12}>
      <rect
        x={-15}
        y={-15}
        width={30}
        height={30}
        rx={6}
        strokeWidth={2}
        style={{ fill: SURFACE, stroke: EDGE }}
      />
      {pips.map((at) => (
        <circle key={at} cx={at} cy={-at} r={3.4} style={{ fill: "var(--ink)" }} />
      ))}
    </At>
  );
}
