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

/** Calls `someHolders` with 100 different seeds and returns the distinct results. */
function answers(holdings: Holdings): string[] {
  const all = Array.from({ length: 100 }, (_, random) =>
    someHolders(holdings, null, new Rng(random)),
  );
  return [...new Set(all.map((one) => (one ? `${one.column}: ${one.nodes.join()}` : "")))].sort();
}

test("separates the servers that hold a value from those that don't", () => {
  const holdings = new Map([
    ["n1", [cell("x", "new"), cell("y", "same")]],
    ["n2", [cell("x", "new"), cell("y", "same")]],
    ["n3", [cell("x", "old"), cell("y", "same")]],
  ]);
  expect(answers(holdings)).toEqual(["x: n1,n2", "x: n3"]);
});

test("returns null if all servers hold the same value, settled or not", () => {
  const holdings = new Map([
    ["n1", [cell("1", "a")]],
    ["n2", [cell("1", "a", false)]],
  ]);
  expect(answers(holdings)).toEqual([""]);
});
