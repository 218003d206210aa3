import { expect, test } from "vitest";
import { BACKUP_LIMITS, floodWith } from "./backup-limit.ts";

test("Alice is served only between failing closed and letting in too much", () => {
  expect(BACKUP_LIMITS.map((limit) => floodWith(limit).status)).toEqual([
    "rejected",
    "served",
    "served",
    "timeout",
    "timeout",
  ]);
});

test("only the highest safe limit wins", () => {
  expect(BACKUP_LIMITS.filter((limit) => floodWith(limit).isBest)).toEqual([50]);
});

test("failing open lets half of the flood through each gateway", () => {
  expect(floodWith(Infinity).each).toBe(125);
});
