import { expect, test } from "vitest";
import { resultsOf } from "./routing.ts";

test("the primary has every photo, but can’t serve everyone", () => {
  expect(resultsOf([0, 0, 0, 0])).toEqual(Array.from({ length: 4 }, () => "overloaded"));
});

test("a backup is stale only for a reader whose upload it lacks", () => {
  expect(resultsOf([1, 2, 1, 0])).toEqual(["stale", "stale", "found", "found"]);
});

test("exactly one assignment works", () => {
  const all = Array.from({ length: 81 }, (_, n) => [1, 3, 9, 27].map((d) => Math.floor(n / d) % 3));
  const winners = all.filter((one) => resultsOf(one).every((result) => result === "found"));
  expect(winners).toEqual([[2, 0, 1, 2]]);
});
