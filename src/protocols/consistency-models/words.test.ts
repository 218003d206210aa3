import { expect, test } from "vitest";
import { foodAt, isDay } from "./words.ts";

test("foods never repeat, never end in a number, and are never mistaken for dates", () => {
  const foods = Array.from({ length: 2000 }, (_, index) => foodAt(index));
  expect(new Set(foods).size).toBe(foods.length);
  expect(foods.filter((food) => /\d$/.test(food) || isDay(food))).toEqual([]);
});
