import { color, SCENERY, tint } from "../../kit/index.ts";

/** Draws a balance that started at 100, upward from the origin. Coins that are `due` but missing are red. */
export function Coins({ count, due = 90 }: { readonly count: number; readonly due?: number }) {
  return Array.from({ length: Math.max(100, count, due) / 10 }, (_, i) => {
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
          fill: isThere ? (i > 9 ? tint("good", 0.5) : SCENERY.sun) : "none",
          stroke: color(isThere || 10 * i >= due ? "brown" : "bad"),
        }}
      />
    );
  });
}
