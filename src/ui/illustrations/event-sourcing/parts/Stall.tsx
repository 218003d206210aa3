import { color, EDGE, SCENERY, SURFACE, Text, tint } from "../../kit/index.ts";

const STRIPES = 6;

/** Draws Alice's shop. The origin is the middle of its base. */
export function Stall({ width }: { readonly width: number }) {
  const [left, stripe] = [-width / 2, width / STRIPES];
  return (
    <>
      <g strokeWidth={1.5} style={{ stroke: EDGE }}>
        <rect x={left + 4} y={-96} width={width - 8} height={96} style={{ fill: SCENERY.sky }} />
        {Array.from({ length: STRIPES }, (_, i) => (
          <path
            key={i}
            d={`M${left + stripe * i} -112 v20 a${stripe / 2} ${stripe / 2} 0 0 0 ${stripe} 0 v-20 Z`}
            style={{ fill: i % 2 ? SURFACE : tint("purple", 0.6) }}
          />
        ))}
        {[-1, 0, 1].map((i) => (
          <circle key={i} cx={18 * i} cy={-49} r={9} style={{ fill: color("orange") }} />
        ))}
        <circle cx={-9} cy={-64} r={9} style={{ fill: SCENERY.sun }} />
        <circle cx={9} cy={-64} r={9} style={{ fill: SCENERY.sun }} />
        <rect x={left} y={-40} width={width} height={40} rx={3} style={{ fill: SCENERY.wood }} />
      </g>
      <Text y={-20} text={"1 sale per\nsecond"} size={13} />
    </>
  );
}
