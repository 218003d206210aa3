/** The store's scenery: an awning for the door, and a rope for each line. */
import { color, EDGE, SURFACE, tint } from "../../kit/index.ts";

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
