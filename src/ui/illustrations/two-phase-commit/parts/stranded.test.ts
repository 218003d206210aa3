import { expect, test } from "vitest";
import { areShopsStranded } from "./stranded.ts";

const shops = [{ id: "p1" }, { id: "p2" }, { id: "p3" }];

test.each<[string, string[], string[], boolean]>([
  ["nothing fails", [], [], false],
  ["one link is cut", [], ["tm-p3"], false],
  ["a shop crashes", ["p3"], [], false],
  ["the coordinator crashes", ["tm"], [], true],
  ["a partition isolates a shop", [], ["tm-p3", "p1-p3", "p2-p3"], true],
])("whether the shops are stranded when %s", (_, crashed, cuts, expected) => {
  expect(areShopsStranded({ shops, crashed }, (a, b) => cuts.includes(`${a}-${b}`))).toBe(expected);
});
