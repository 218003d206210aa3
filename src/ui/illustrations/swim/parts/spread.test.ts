import { expect, test } from "vitest";
import { BETS, ENOUGH, knowersAfter, PLAYERS } from "./spread.ts";

test("the winning bet is the lowest one that reaches everyone", () => {
  expect(BETS.find((bet) => knowersAfter(bet).together === PLAYERS)).toBe(ENOUGH);
  expect(knowersAfter(ENOUGH - 1).together).toBeLessThan(PLAYERS);
});

test("a lone teller reaches one player per period, and stops at the whole crowd", () => {
  expect([0, 10, 1000].map((bet) => knowersAfter(bet).alone)).toEqual([1, 11, PLAYERS]);
});
