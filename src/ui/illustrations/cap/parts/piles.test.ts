import { expect, test } from "vitest";
import { withoutPiles } from "./piles.ts";

const trip = (from: string, x: number) =>
  ({ message: { from, label: "Query x" }, place: [x, 0] }) as const;

test("copies of a broadcast appear only after they have spread out", () => {
  const trips = [trip("n5", 0), trip("n5", 10), trip("n5", 25), trip("n1", 0)];
  expect(withoutPiles(trips, 20)).toEqual(trips.toSpliced(1, 1));
});
