/** The theater's screen, where a fin cuts through the sea between two curtains. */
import { At, EDGE, SCENERY } from "../../kit/index.ts";

/** Draws a screen below and to the right of the origin. */
export function Screen({ width, height }: { readonly width: number; readonly height: number }) {
  const [wave, sea, curtain] = [width / 8, 0.76 * height, 0.09 * width];
  return (
    <g strokeWidth={1.5} style={{ stroke: EDGE }}>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      <At x={0.45 * width} y={sea + 0.06 * height} scale={height / 100}>
        <path d="M-20 0 q8 -34 38 -44 q-9 24 2 44 Z" style={{ fill: SCENERY.metal }} />
      </At>
      <path
        d={`M0 ${height} V${sea}${` q${wave / 2} ${0.09 * height} ${wave} 0`.repeat(8)} V${height} Z`}
        style={{ fill: SCENERY.water }}
      />
      {[0, width].map((x) => {
        const reach = x === 0 ? curtain : -curtain;
        return (
          <path
            key={x}
            d={`M${x} 0 h${1.5 * reach} q0 ${0.4 * height} ${-reach} ${0.6 * height} l${0.3 * reach} ${0.4 * height} H${x} Z`}
            style={{ fill: SCENERY.velvet }}
          />
        );
      })}
    </g>
  );
}
