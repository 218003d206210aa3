import { expect, test } from "vitest";
import { addressOf, CUSTOMERS, isDelivered, MOVES, ROOM } from "./trimming.ts";

test("deleting the oldest events forgets Bob", () => {
  expect(CUSTOMERS.map((name) => addressOf(name, [0, 1, 2]))).toEqual(["Lima", null, "Oslo"]);
});

test("the only trim that serves everyone keeps each customer’s latest event", () => {
  const all = MOVES.map((_, i) => i);
  const winners = Array.from({ length: 2 ** all.length }, (_, bits) =>
    all.filter((i) => (bits >> i) % 2 === 1),
  )
    .filter((deleted) => all.length - deleted.length === ROOM)
    .filter((deleted) => CUSTOMERS.every((name) => isDelivered(name, deleted)));
  expect(winners).toEqual([[0, 2, 3]]);
});
