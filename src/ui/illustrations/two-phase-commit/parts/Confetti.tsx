import { At, hueOf, tint } from "../../kit/index.ts";

const PIECES = 70;

/** Scatters confetti evenly over an area whose top left corner is the origin. */
export function Confetti({ width, height }: { readonly width: number; readonly height: number }) {
  return Array.from({ length: PIECES }, (_, i) => (
    <At key={i} x={((i * 0.7549) % 1) * width} y={((i * 0.5698) % 1) * height} rotate={47 * i}>
      <rect width={width / 70} height={width / 150} rx={1} style={{ fill: tint(hueOf(i), 0.6) }} />
    </At>
  ));
}
