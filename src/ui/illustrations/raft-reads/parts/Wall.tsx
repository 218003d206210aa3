import { color } from "../../kit/index.ts";

/** Draws a brick wall along a path. */
export function Wall({ path }: { path: string }) {
  return (
    <g strokeLinecap="butt" style={{ fill: "none" }}>
      <path d={path} strokeWidth={13} opacity={0.3} style={{ stroke: color("bad") }} />
      <path
        d={path}
        strokeWidth={9}
        strokeDasharray="15 3"
        opacity={0.55}
        style={{ stroke: color("bad") }}
      />
    </g>
  );
}
