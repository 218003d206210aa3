import { expect, test } from "vitest";
import type { Cell } from "../sdk/view/view.ts";
import { Rng } from "./rng.ts";
import { someHolders, type Holdings } from "./holders.ts";

const cell = (column: string, text: string, settled = true): Cell => ({
  column,
  text,
  settled,
  title: text,
});

/** Every answer that a hundred throws give. */
function answers(holdings: Holdings): string[] {
  const all = Array.from({ length: 100 }, (_, random) =>
    someHolders(holdings, null, new Rng(random)),
  );
  return [...new Set(all.map((one) => (one ? `${one.column}: ${one.nodes.join()}` : "")))].sort();
}

test("the border runs between those that hold a value and those that lack it", () => {
  const holdings = new Map([
    ["n1", [cell("x", "new"), cell("y", "same")]],
    ["n2", [cell("x", "new"), cell("y", "same")]],
    ["n3", [cell("x", "old"), cell("y", "same")]],
  ]);
  expect(answers(holdings)).toEqual(["x: n1,n2", "x: n3"]);
});

test("there is none where all hold the same, whether they know it to be settled or not", () => {
  const holdings = new Map([
    ["n1", [cell("1", "a")]],
    ["n2", [cell("1", "a", false)]],
  ]);
  expect(answers(holdings)).toEqual([""]);
});
