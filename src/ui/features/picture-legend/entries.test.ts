import { expect, test } from "vitest";
import { chooseEntries } from "./entries.ts";

test("lists each drawn symbol once, with the new ones first", () => {
  expect(chooseEntries(["crown", "lease", "lease"], ["term", "crown"])).toEqual({
    listed: ["lease", "crown"],
    history: ["lease", "term", "crown"],
  });
});

test("a symbol that comes back keeps its place", () => {
  const { history } = chooseEntries(["term"], ["term", "crown"]);
  expect(chooseEntries(["crown", "term"], history).listed).toEqual(["term", "crown"]);
});

test("a sixth symbol replaces the one that the learner has known the longest", () => {
  const known = ["e", "d", "c", "b", "a"];
  expect(chooseEntries([...known, "f"], known).listed).toEqual(["f", "e", "d", "c", "b"]);
});
