import { expect, test } from "vitest";
import type { Sale } from "../../../../protocols/zab/box-office.ts";
import { disputedSeat } from "./disputed-seat.ts";

const history = (state: string, ...buyers: string[]) => ({
  state,
  sales: buyers.map((buyer, i): Sale => ({ seat: i + 1, zxid: "", buyer, state: "stored" })),
});

test("only running servers with different buyers dispute a seat", () => {
  const leader = history("broadcast", "c1", "c2");
  expect(disputedSeat(history("looking", "c1", "c1"), leader)).toBe(2);
  expect(disputedSeat(history("down", "c1", "c1"), leader)).toBeUndefined();
  expect(disputedSeat(history("looking", "c1"), leader)).toBeUndefined();
});
