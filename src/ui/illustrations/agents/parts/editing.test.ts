import { expect, test } from "vitest";
import { copy, save, START } from "./editing.ts";

const race = (checksVersions: boolean) =>
  save(save(copy(copy({ ...START, checksVersions }, "a1"), "b1"), "a1"), "b1");

test("taking turns keeps both translations", () => {
  const desk = save(copy(save(copy(START, "a1"), "a1"), "b1"), "b1");
  expect(desk.board.authors).toEqual(["a1", "b1"]);
  expect(desk.erased).toBeUndefined();
});

test("a stale copy erases the other agent's work", () => {
  expect(race(false)).toMatchObject({ erased: "a1", board: { authors: ["b1"] } });
});

test("a version check rejects the stale copy, and a fresh one keeps both translations", () => {
  expect(race(true)).toMatchObject({ rejected: "b1", board: { version: 2, authors: ["a1"] } });
  expect(save(copy(race(true), "b1"), "b1").board).toEqual({ version: 3, authors: ["a1", "b1"] });
});
