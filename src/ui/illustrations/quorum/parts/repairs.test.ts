import { expect, test } from "vitest";
import { readAfter, SHOPS } from "./repairs.ts";

test.each(SHOPS)("with N = $n and R = $r, exactly N − R + 1 copies win", (shop) => {
  const needed = shop.n - shop.r + 1;
  for (let copies = 1; copies <= shop.n; copies++) {
    const fresh = Array.from({ length: copies }, (_, i) => i);
    const { quorum, verdict } = readAfter(shop, fresh);
    expect(verdict).toBe(copies < needed ? "stale" : copies === needed ? "safe" : "slow");
    expect(new Set(quorum).size).toBe(shop.r);
    expect(quorum.some((i) => fresh.includes(i))).toBe(copies >= needed);
  }
});

test("the read avoids the repaired replicas, wherever they are", () => {
  expect(readAfter({ n: 5, r: 3 }, [0, 4]).quorum).toEqual([3, 2, 1]);
});
