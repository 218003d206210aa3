import { expect, test } from "vitest";
import { extendEntries, settleEntries, type Entries } from "./entries.ts";

const listing = (...listed: string[]): Entries => ({ listed, history: listed });
const FULL = listing("a", "b", "c", "d", "e");

test("lists each drawn symbol once, with the new ones last", () => {
  expect(settleEntries(listing("crown", "term"), ["lease", "lease", "crown"])).toEqual({
    listed: ["crown", "lease"],
    history: ["crown", "term", "lease"],
  });
});

test("a symbol that comes back goes after the ones that stayed", () => {
  const without = settleEntries(listing("crown", "term"), ["term"]);
  expect(settleEntries(without, ["crown", "term"]).listed).toEqual(["term", "crown"]);
});

test("a sixth symbol replaces the one that the learner has known the longest", () => {
  expect(settleEntries(FULL, ["f", ...FULL.listed]).listed).toEqual(["b", "c", "d", "e", "f"]);
});

test("during playback, a symbol that has disappeared keeps its place", () => {
  const { listed } = extendEntries(listing("crown", "term"), ["lease", "term"]);
  expect(listed).toEqual(["crown", "term", "lease"]);
});

test("during playback, a sixth symbol waits for a place that is no longer needed", () => {
  const waiting = extendEntries(FULL, ["f", ...FULL.listed]);
  expect(waiting.listed).toEqual(FULL.listed);
  const { listed } = extendEntries(waiting, ["a", "c", "d", "e", "f"]);
  expect(listed).toEqual(["a", "f", "c", "d", "e"]);
});
