/** Tests whom the door admits under each kind of ticket code. */
import { expect, test } from "vitest";
import { arrivalsOf, FIELDS, isFair, type Field } from "./codes.ts";

test.each<[Field[], string[]]>([
  [["Time sent"], []],
  [["Buyer"], ["Friend", "Dad"]],
  [["Order"], ["Friend", "Ben"]],
  [["Buyer", "Order", "Time sent"], []],
])("a code made of %j leaves %j outside", (fields, outside) => {
  const refused = arrivalsOf(fields).filter(({ isInside }) => !isInside);
  expect(refused.map(({ name }) => name)).toEqual(outside);
});

test("only the buyer and the order together make a fair code", () => {
  const subsets = Array.from({ length: 2 ** FIELDS.length }, (_, bits) =>
    FIELDS.filter((__, i) => bits & (1 << i)),
  );
  expect(subsets.filter((fields) => isFair(arrivalsOf(fields)))).toEqual([["Buyer", "Order"]]);
});
