import { expect, test } from "vitest";
import { adoptedWith, isOver, isWon, newsOf, send, START, type Phase } from "./boarding.ts";

const after = (...phases: Phase[]) => phases.reduce((state, phase) => send(state, phase), START);

test("one phase 1 for each leader gets everyone aboard", () => {
  expect(isWon(after(2, 2, 1, 2, 2))).toBe(true);
  expect(newsOf(after(2, 2, 1))).toContain("learns about Bob’s booking");
});

test("a new leader that skips phase 1 overwrites the booking that it missed", () => {
  const end = after(2, 2, 2);
  expect(end).toMatchObject({ bumped: "Bob", seated: ["Alice", "Eve"] });
  expect([isOver(end), isWon(end)]).toEqual([true, false]);
});

test("a new leader proposes the booking that it learned about again", () => {
  expect(adoptedWith(after(2, 2), "Eve")).toBeNull();
  expect(adoptedWith(after(2, 2, 1), "Eve")).toBe("Bob");
  expect(adoptedWith(after(2, 2, 1, 2), "Cy")).toBeNull();
  expect(newsOf(after(2, 2, 1, 2))).toContain("proposed Bob again");
});

test("an extra phase 1 leaves a passenger behind", () => {
  const end = after(2, 1, 2, 1, 2);
  expect([isOver(end), isWon(end), end.bumped]).toEqual([true, false, null]);
  expect(newsOf(after(2, 1))).toContain("already had promises");
});
