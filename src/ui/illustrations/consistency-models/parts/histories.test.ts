import { expect, test } from "vitest";
import { explainsAll, HISTORIES, ordersOf } from "./histories.ts";

test("only the second history has no order that explains it", () => {
  const working = HISTORIES.map(
    (history) => ordersOf(history).filter((points) => explainsAll(history, points)).length,
  );
  expect(working).toEqual([1, 0, 1]);
});

test("the stops of the impossible history cover every order that its bars allow", () => {
  const history = HISTORIES[1]!;
  const writes = history.writes.map(({ stops, ...write }, i) => ({
    ...write,
    stops: Array.from(
      { length: 2 * (stops.at(-1)! - stops[0]! + 2) },
      (_, k) => stops[0]! - 1 + k / 2 + (i + 1) / 8,
    ),
  }));
  expect(ordersOf({ ...history, writes })).toHaveLength(ordersOf(history).length);
});

test("no history starts out explained", () => {
  expect(HISTORIES.filter((history) => explainsAll(history, history.start))).toEqual([]);
});
