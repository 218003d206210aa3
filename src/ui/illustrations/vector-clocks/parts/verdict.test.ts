import { expect, test } from "vitest";
import { complaintAbout, flawIn } from "./verdict.ts";

const DELIVERY = { receiver: "q", own: { p: 1, q: 3, r: 2 }, stamp: { p: 4, q: 2, r: 1 } };

test("the maximum plus one for the receiver is right", () => {
  expect(complaintAbout({ p: 4, q: 4, r: 2 }, DELIVERY)).toBeNull();
});

test.each([
  [{ p: 4, q: 3, r: 2 }, "q", "just read"],
  [{ p: 5, q: 5, r: 3 }, "p", "twice"],
  [{ p: 4, q: 4, r: 1 }, "r", "forgot"],
  [{ p: 4, q: 4, r: 5 }, "r", "no one told you"],
])("%o gets a complaint from %s", (answer, id, words) => {
  expect(complaintAbout(answer, DELIVERY)).toEqual({ id, text: expect.stringContaining(words) });
});

test.each([
  [{ p: 1, q: 3, r: 0 }, "∥", null],
  [{ p: 1, q: 1, r: 0 }, "∥", "You could have caused it!"],
  [{ p: 3, q: 3, r: 1 }, "∥", "You knew about it!"],
  [{ p: 3, q: 2, r: 1 }, "<", "That’s the same event"],
  [{ p: 1, q: 0, r: 2 }, "<", "r’s tower is too tall"],
  [{ p: 4, q: 0, r: 2 }, ">", "q’s tower is too short"],
] as const)("%o, which should be %s (3,2,1), has the flaw %s", (mine, sign, flaw) => {
  expect(flawIn(mine, { goal: "", emblem: "", vector: { p: 3, q: 2, r: 1 }, sign })).toBe(flaw);
});
