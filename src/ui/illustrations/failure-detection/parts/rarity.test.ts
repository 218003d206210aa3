import { expect, test } from "vitest";
import { oddsOf, phiOf, rarityOf } from "./rarity.ts";

test.each([
  [1.2816, 1],
  [3.0902, 3],
  [5.612, 8],
])("a gap that's %d deviations above the mean scores %d", (z, phi) => {
  expect(phiOf(z)).toBeCloseTo(phi, 2);
});

test("half of all gaps are longer than the mean", () => {
  expect(rarityOf(0)).toContain("1 gap in 2:");
});

test("each point of φ makes a gap ten times rarer", () => {
  expect([1, 3, 8].map(oddsOf)).toEqual(["1 in 10", "1 in 1,000", "1 in 100 million"]);
});

test("an extreme gap still has a score", () => {
  expect(phiOf(100)).toBeLessThan(Infinity);
});
