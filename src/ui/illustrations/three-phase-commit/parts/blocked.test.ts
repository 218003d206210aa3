import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import { scenario } from "../../../../lessons/three-phase-commit/scenario.ts";
import type { Street } from "../../../../protocols/two-phase-commit/street.ts";
import { isBlocked, isCommitHidden, isOutnumbered } from "./blocked.ts";

const streetAt = (run: string, seconds: number): Street =>
  (figureOf(play(scenario, `${run}.txt`, seconds), "street") as Illustration<Street>).facts;

test.each([
  ["1-committed", 2.5, true],
  ["1-aborted", 2.5, true],
  ["5-total-failure", 3, true],
  // The hall is still running, so it can tell the others.
  ["1-committed", 1.42, false],
  // The shops haven't timed out yet.
  ["1-committed", 1.5, false],
  // These shops hold their locks too, but a backup is about to take over.
  ["3-no-pre-commit", 1.6, false],
  ["3-both-down", 1.6, false],
])("in %s at %d s, the running shops are blocked: %s", (run, seconds, expected) => {
  expect(isBlocked(streetAt(run, seconds), [])).toBe(expected);
});

test.each([
  ["1-committed", 1.42, false],
  ["1-committed", 1.5, true],
  ["1-aborted", 2.5, false],
])("in %s at %d s, only crashed nodes know about a commit: %s", (run, seconds, expected) => {
  expect(isCommitHidden(streetAt(run, seconds))).toBe(expected);
});

test("no one is blocked while the decision is on its way", () => {
  const street = streetAt("1-committed", 2.5);
  expect(isBlocked(street, [{ fate: "flying", label: "commit" }])).toBe(false);
});

const isHallCutOff = (a: string, b: string): boolean => (a === "p1") !== (b === "p1");

test.each([
  // No shop has taken over yet.
  ["7-quorums", 1.7, []],
  // Both sides have a backup, but the bakery's side is a majority.
  ["7-quorums", 2.7, ["p1"]],
  ["7-quorums", 3.1, ["p1"]],
  // The hall has learned the decision.
  ["7-quorums", 4.5, []],
  // Plain 3PC doesn't need a majority.
  ["3-no-pre-commit", 2.3, []],
])("in %s at %d s, the outnumbered backups are %j", (run, seconds, expected) => {
  const street = streetAt(run, seconds);
  const outnumbered = street.shops.filter((shop) => isOutnumbered(shop, street, isHallCutOff));
  expect(outnumbered.map(({ id }) => id)).toEqual(expected);
});
