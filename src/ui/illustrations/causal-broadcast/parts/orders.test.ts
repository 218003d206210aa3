import { expect, test } from "vitest";
import { CHAT, check, isEarly, meetsGoal } from "./orders.ts";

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

test("a violation names the early message and its cause", () => {
  const chat = [1, 2, 0, 3].map((place) => CHAT[place]!);
  expect(check(chat)[1]!.text).toBe("“Or sushi?” needs\n“Hungry!” first.");
  expect(chat.map((line) => isEarly(chat, line))).toEqual([false, true, false, false]);
});
