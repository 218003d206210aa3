/** The store's scenery: a tiled floor, and an awning for the door. */
import { color, EDGE, SCENERY, SURFACE, tint } from "../../kit/index.ts";

/** Draws a checkered floor that fills the picture. The border is plain, so that the corners can be round. */
export function Floor({ width, height }: { readonly width: number; readonly height: number }) {
  const [columns, rows] = [Math.round(width / 36), Math.round(height / 36)];
  const [across, down] = [(width - 8) / columns, (height - 8) / rows];
  const tiles = Array.from({ length: columns * rows }, (_, i) => {
    const [column, row] = [i % columns, Math.floor(i / columns)];
    return (column + row) % 2
      ? `M${4 + column * across} ${4 + row * down} h${across} v${down} h${-across} Z`
      : "";
  });
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <path d={tiles.join("")} opacity={0.35} style={{ fill: SCENERY.water }} />
    </>
  );
}

/** Draws a striped awning that hangs down from the origin. */
export function Awning({
  width,
  stripes = 7,
}: {
  readonly width: number;
  readonly stripes?: number;
}) {
  const stripe = width / stripes;
  return Array.from({ length: stripes }, (_, i) => (
    <path
      key={i}
      d={`M${stripe * i - width / 2} 0 h${stripe} v${0.9 * stripe} q${-stripe / 2} ${0.7 * stripe} ${-stripe} 0 Z`}
      strokeWidth={1.5}
      style={{ fill: i % 2 ? SURFACE : tint("purple", 0.7), stroke: EDGE }}
    />
  ));
}

/** Draws a line's rope on posts, from the origin to the right. Posts past `reach` would show between the customers. */
export function Rope({
  span,
  size,
  reach,
}: {
  readonly span: number;
  readonly size: number;
  readonly reach: number;
}) {
  const posts = [0, 1, 2, 3, 4].map((i) => i * span).filter((x) => x <= reach);
  if (posts.length < 2) return null;
  return (
    <g strokeWidth={size / 20} opacity={0.55} style={{ fill: "none" }}>
      <path
        d={`M0 0${` q${span / 2} ${0.4 * size} ${span} 0`.repeat(posts.length - 1)}`}
        style={{ stroke: tint("purple", 0.6) }}
      />
      <path
        d={posts.map((x) => `M${x} -3 v${0.45 * size} m-5 0 h10`).join(" ")}
        style={{ stroke: color("brown") }}
      />
    </g>
  );
}
