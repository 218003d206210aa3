/** This file draws the barrier that stands on a belt wherever a log has a gap. */
import { At, color, EDGE, Explained, SCENERY, SURFACE } from "../../kit/index.ts";

/** Draws a barrier that fits in a centered bag of this size. */
export function Barrier({ width, height }: { readonly width: number; readonly height: number }) {
  const scale = Math.min(width / 84, height / 52);
  return (
    <Explained
      as="Barrier: a gap, which is an empty slot before a filled one"
      forChild="Fence: this line is still blank"
    >
      <At y={height / 2 - 25 * scale} scale={scale}>
        <g strokeWidth={1.8} style={{ stroke: EDGE }}>
          {[-26, 26].map((x) => (
            <g key={x}>
              <path
                d={`M${x - 3} -14 h6 V21 h6 v4 h-18 v-4 h6 Z`}
                style={{ fill: SCENERY.metal }}
              />
              <circle cx={x} cy={-19} r={5.5} style={{ fill: SCENERY.sun }} />
            </g>
          ))}
          <rect x={-38} y={-10} width={76} height={19} rx={3} style={{ fill: SURFACE }} />
        </g>
        {[-35, -11, 13].map((x) => (
          <path key={x} d={`M${x} 8 l10 -17 h12 l-10 17 Z`} style={{ fill: color("orange") }} />
        ))}
      </At>
    </Explained>
  );
}
