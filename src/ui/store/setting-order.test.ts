import { expect, test } from "vitest";
import { inDisplayOrder } from "./setting-order.ts";

test.each([
  ["20 5 50", "5 20 50"],
  ["1.2s 2.4s 600ms", "600ms 1.2s 2.4s"],
  ["30% none 90% 100%", "none 30% 90% 100%"],
  ["8 unlimited 16", "8 16 unlimited"],
  ["majority 1 2 all", "1 2 majority all"],
  ["on off light busy", "off light on busy"],
  ["semi-synchronous asynchronous synchronous", "asynchronous semi-synchronous synchronous"],
  ["CP AP CA", "CP AP CA"],
  ["plenty 1", "plenty 1"],
])("%s is listed as %s", (given, expected) => {
  const values = given.split(" ").map((value) => ({ value, label: value }));
  expect(inDisplayOrder(values).map(({ value }) => value)).toEqual(expected.split(" "));
});
