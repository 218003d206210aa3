/** Tests the outcomes of a crash between a payment's writes. */
import { expect, test } from "vitest";
import { aftermathOf, moved, type Write } from "./writes.ts";

const USUAL: Write[] = ["debit", "credit", "id"];
const ORDERS = [USUAL, moved(USUAL, "credit", 0)].flatMap((order) =>
  [0, 1, 2].map((place) => moved(order, "id", place)),
);

test.each([
  [USUAL, 2, { bob: 80, carol: 120, disaster: "twice" }],
  [USUAL, 1, { bob: 80, carol: 110, disaster: "vanished" }],
  [moved(USUAL, "id", 0), 1, { bob: 100, carol: 100, disaster: "skipped" }],
  [moved(USUAL, "debit", 2), 2, { bob: 100, carol: 110, disaster: "minted" }],
])("%j with a crash after write %i ends in %j", (order, saved, expected) => {
  expect(aftermathOf(order, saved)).toMatchObject(expected);
});

test("in all six orders, only a crash before or after all of the writes is harmless", () => {
  expect(new Set(ORDERS.map(String)).size).toBe(6);
  for (const order of ORDERS)
    expect([0, 1, 2, 3].filter((saved) => !aftermathOf(order, saved).disaster)).toEqual([0, 3]);
});
