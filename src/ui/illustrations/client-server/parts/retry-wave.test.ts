import { expect, test } from "vitest";
import { retriesWith } from "./retry-wave.ts";

const failuresWith = (jitter: number) =>
  retriesWith(jitter)
    .map(({ outcome }) => outcome)
    .filter((outcome) => outcome !== "served");

test("without jitter, the back half of the line times out again", () => {
  expect(failuresWith(0)).toEqual(Array(4).fill("timed out"));
});

test("too much jitter makes clients miss the start of the movie", () => {
  expect(new Set(failuresWith(8))).toEqual(new Set(["missed the start"]));
});

test("only a moderate amount of jitter serves everyone", () => {
  const winners = [0, 1, 2, 3, 4, 5, 6, 7, 8].filter((jitter) => failuresWith(jitter).length === 0);
  expect(winners).toEqual([3, 4, 5]);
});
