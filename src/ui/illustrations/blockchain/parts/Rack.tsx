import { EDGE, tint, type Hue } from "../../kit/index.ts";

/** Draws a stack of mining machines, standing on the origin. */
export function Rack({ count, hue }: { readonly count: number; readonly hue: Hue }) {
  return Array.from({ length: count }, (_, i) => (
    <g
      key={i}
      transform={`translate(0 ${-17 * (i + 1)})`}
      strokeWidth={1.6}
      style={{ fill: tint(hue, 0.5), stroke: EDGE }}
    >
      <rect x={-18} width={36} height={17} rx={3} />
      <path d="M-11 8.5 h12 M10 8.5 h1" strokeWidth={2.4} />
    </g>
  ));
}
