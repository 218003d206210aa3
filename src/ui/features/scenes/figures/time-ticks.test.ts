import { expect, test } from "vitest";
import { timeTicks } from "./time-ticks.ts";

const texts = (from: number, to: number, most: number): string =>
  timeTicks(from, to, most)
    .map(({ text }) => text)
    .join(", ");

test("ticks are round times inside the range, and a narrow axis has fewer", () => {
  expect(texts(950_000, 1_420_000, 5)).toBe("1 s, 1.1 s, 1.2 s, 1.3 s, 1.4 s");
  expect(texts(0, 12_000_000, 3)).toBe("0 s, 5 s, 10 s");
  expect(texts(500, 500, 3)).toBe("");
});

test("a stopwatch counts from its own zero", () => {
  expect(timeTicks(1_300_000, 2_400_000, 2, 1_300_000)).toEqual([
    { at: 1_300_000, text: "0 s" },
    { at: 2_300_000, text: "1 s" },
  ]);
});
