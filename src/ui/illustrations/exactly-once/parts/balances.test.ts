import { expect, test } from "vitest";
import { balanceAfter, dueAfter, REQUESTS, type Arrival } from "./balances.ts";

test.each<[Arrival[], number, number[]]>([
  [["retry", "retry"], 90, [70, 90, 90]],
  [["retry", "gift"], 110, [100, 110, 110]],
  [["gift", "retry"], 110, [100, 90, 110]],
])("after %j, Bob should have %d coins, and the requests leave %j", (arrivals, due, balances) => {
  expect(dueAfter(arrivals)).toBe(due);
  expect(REQUESTS.map(({ repeat }) => balanceAfter(arrivals, repeat))).toEqual(balances);
});
