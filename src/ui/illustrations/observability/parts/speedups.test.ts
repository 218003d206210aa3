import { expect, test } from "vitest";
import { GOAL, SPEEDUPS, speedUp } from "./speedups.ts";

const CALLS = { cart: 205, pay: 176 };

test("only one way to share the speedups meets the goal", () => {
  const choices = Array.from({ length: 2 ** SPEEDUPS.length }, (_, bits) =>
    SPEEDUPS.filter((_ms, i) => bits & (1 << i)),
  );
  const winners = choices.filter((forCart) =>
    Object.values(speedUp(CALLS, forCart)).every((ms) => ms <= GOAL),
  );
  expect(winners).toEqual([[40, 15]]);
});

test("giving Cart the two biggest speedups puts Payments on the critical path", () => {
  expect(speedUp(CALLS, [40, 30])).toEqual({ cart: 135, pay: 161 });
});
