import { expect, test } from "vitest";
import { COLUMNS, METHODS, placeRows } from "./shard-keys.ts";

test("only a hash of the customer meets both goals", () => {
  const winners = COLUMNS.flatMap((column) =>
    METHODS.filter((method) => placeRows(column, method).isSolved).map((one) => [column, one]),
  );
  expect(winners).toEqual([["Customer", "Hash"]]);
});

test("ranges of time pile up the rows, and hashes of time scatter the zoo’s", () => {
  expect(placeRows("Time", "Range").loads).toEqual([0, 0, 0, 12]);
  expect(placeRows("Time", "Hash")).toMatchObject({ fullest: 4, lookups: 2 });
});
