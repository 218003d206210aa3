import { expect, test } from "vitest";
import type { Copy, Item } from "../../../../protocols/crdt/party.ts";
import { isNews } from "./Flying.tsx";

const item = (by: string, count: number, isGone = false): Item => ({
  text: "milk",
  by,
  count,
  isGone,
});

test.each<[Copy["type"], Item, Item]>([
  ["g-counter", item("n1", 1), item("n1", 2)],
  ["lww-register", item("n1", 1), item("n2", 1)],
  ["lww-register", item("n2", 1), item("n1", 2)],
  ["or-set", item("n1", 1), item("n1", 1, true)],
])("in a %s, only the newer of two items is news", (type, older, newer) => {
  const holding = (own: Item): Copy => ({ type, value: "", items: [own] });
  expect(isNews(newer, holding(older))).toBe(true);
  expect(isNews(older, holding(newer))).toBe(false);
  expect(isNews(newer, holding(newer))).toBe(false);
});
