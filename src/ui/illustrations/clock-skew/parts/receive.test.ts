import { expect, test } from "vitest";
import { describeStamp, receive } from "./receive.ts";

test.each([
  [5, 1, "5 s #0"],
  [2, 6, "6 s #8"],
  [2, 1, "4 s #3"],
  [2, 4, "4 s #8"],
  [4, 1, "4 s #3"],
  [5, 5, "5 s #8"],
])("a wall clock at %i s and a message from %i s give %s", (wall, seconds, expected) => {
  const result = receive(wall, { seconds: 4, count: 2 }, { seconds, count: 7 });
  expect(describeStamp(result)).toBe(expected);
});
