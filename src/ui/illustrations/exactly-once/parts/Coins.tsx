import { color, SCENERY, tint } from "../../kit/index.ts";

/** Draws a balance that started at 100, upward from the origin. Any loss beyond the intended 10 coins is red. */
export function Coins({ count }: { readonly count: number }) {
  return Array.from({ length: Math.max(10, count / 10) }, (_, i) => {
    const isThere = 10 * i < count;
    return (
      <rect
        key={i}
        x={(i % 2) - 23}
        y={-11 * (i + 1)}
        width={46}
        height={11}
        rx={5.5}
        strokeDasharray={isThere ? undefined : "3 3"}
        style={{
          fill: i > 9 ? tint("good", 0.5) : isThere ? SCENERY.sun : "none",
          stroke: color(isThere || i === 9 ? "brown" : "bad"),
        }}
      />
    );
  });
}
