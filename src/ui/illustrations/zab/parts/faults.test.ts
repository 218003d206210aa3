import { expect, test } from "vitest";
import { damageTo, seatsAfter } from "./faults.ts";

test.each([
  ["results", "lose", 0, "skipped"],
  ["results", "lose", 1, null],
  ["results", "replay", 0, null],
  ["results", "replay", 1, null],
  ["requests", "lose", 0, null],
  ["requests", "lose", 1, null],
  ["requests", "replay", 0, "extra"],
  ["requests", "replay", 1, "extra"],
] as const)(
  "with %s, a crash that can %s entry %i has the damage %s",
  (kind, action, entry, damage) => {
    expect(damageTo(seatsAfter(kind, { entry, action }))).toBe(damage);
  },
);

test("Bob’s request gets seat 1 if Alice’s is lost", () => {
  expect(seatsAfter("requests", { entry: 0, action: "lose" })[0]!.owners).toEqual(["c2"]);
});

test("both kinds of entries fill the same seats if nothing goes wrong", () => {
  expect(seatsAfter("results", null)).toEqual(seatsAfter("requests", null));
});
