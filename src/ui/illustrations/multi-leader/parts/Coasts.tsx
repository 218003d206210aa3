import { SCENERY, SURFACE } from "../../kit/index.ts";

/** Draws the sea between two wavy shores. */
export function Coasts({ width, height, coast }: Record<"width" | "height" | "coast", number>) {
  const shore = (x: number) =>
    `M12 0 H${x} q10 ${height / 8} 0 ${height / 4} t0 ${height / 4} t0 ${height / 4} t0 ${height / 4} H12 q-12 0 -12 -12 V12 q0 -12 12 -12`;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.water }} />
      {[0.06, 0.2, 0.42, 0.55, 0.74, 0.93].map((y, i) => (
        <path
          key={y}
          d={`M${width * (i % 2 ? 0.53 : 0.4)} ${height * y} q6 -6 12 0 t12 0`}
          opacity={0.5}
          strokeWidth={2}
          style={{ fill: "none", stroke: SURFACE }}
        />
      ))}
      {[undefined, `translate(${width} 0) scale(-1 1)`].map((transform, i) => (
        <g key={i} transform={transform}>
          <path d={shore(coast)} style={{ fill: SCENERY.sand }} />
          <path d={shore(coast - 14)} style={{ fill: SCENERY.grass }} />
        </g>
      ))}
    </>
  );
}
