import { expect, test } from "vitest";
import { automaticPrice, placeOf } from "./prices.ts";

test("every automatic price has a place, which no other client uses", () => {
  const [a, b, c] = ["c1", "c2", "c3"].map(
    (client) => new Set(Array.from({ length: 50 }, (_, op) => placeOf(automaticPrice(client, op)))),
  );
  const places = [...a!, ...b!, ...c!];
  expect(places.filter((place) => place.startsWith("$"))).toEqual([]);
  expect(new Set(places).size).toBe(places.length);
});

test("no two automatic writes have the same price", () => {
  const prices = ["c1", "c2", "c3"].flatMap((client) =>
    Array.from({ length: 50 }, (_, op) => automaticPrice(client, op)),
  );
  expect(new Set(prices).size).toBe(prices.length);
});
