/** Tests what Ann pays under each design, wherever the first worker crashes. */
import { expect, test } from "vitest";
import { outcomeOf, type Design } from "./charges.ts";

test.each<[Design, number[]]>([
  ["Record first", [50, 0, 50, 50]],
  ["Charge first", [50, 100, 50, 50]],
  ["Both together", [50, 50, 50, 50]],
])("with “%s,” a crash after each number of steps charges %j", (design, bills) => {
  expect([0, 1, 2, 3].map((finished) => outcomeOf(design, finished).paid)).toEqual(bills);
});
