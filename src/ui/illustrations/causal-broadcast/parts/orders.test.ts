import { expect, test } from "vitest";
import { CHAT, check, meetsGoal } from "./orders.ts";

test.each([
  [[3, 2, 1, 0], [false, false, false], -1],
  [[1, 2, 3, 0], [true, false, false], 0],
  [[1, 2, 0, 3], [true, false, false], 0],
  [[1, 0, 2, 3], [true, true, false], 1],
  [[0, 1, 2, 3], [true, true, true], -1],
])("the order %j has the verdicts %j and meets goal %i", (places, verdicts, goal) => {
  const chat = places.map((place) => CHAT[place]!);
  expect(check(chat).map(({ holds }) => holds)).toEqual(verdicts);
  expect([0, 1].findIndex((index) => meetsGoal(chat, index))).toBe(goal);
});
