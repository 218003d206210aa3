import { expect, test } from "vitest";
import { follow, ORDERS } from "./lookup.ts";

const [pizza, mango] = [ORDERS[0]!, ORDERS[1]!];

test("the longest shortcut that fits delivers each order, even past position 0", () => {
  expect(follow(pizza, [16, 4, 2])).toEqual({ path: [0, 16, 20, 22], left: 0, fate: "delivered" });
  expect(follow(mango, [8, 4, 1])).toEqual({ path: [22, 30, 2, 3], left: 0, fate: "delivered" });
});

test("an order fails if it passes its server or runs out of hops", () => {
  expect(follow(pizza, [16]).fate).toBe("going");
  expect(follow(pizza, [16, 8]).fate).toBe("overshot");
  expect(follow(pizza, [8, 8, 4])).toMatchObject({ fate: "late", left: 2 });
});
