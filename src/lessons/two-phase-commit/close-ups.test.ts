/** Tests what the close-ups show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test("one no is enough to abort", () => {
  expect(figureAt("2-one-no", 1.4, "ballot")).toMatchObject({
    rows: [{ cards: [{ stamp: "no" }, { stamp: "yes" }, { stamp: "yes" }, { title: "abort" }] }],
  });
});

test.each([
  ["6-time-out", "aborted", "crying-face"],
  ["6-wait", "booked", "partying-face"],
])("in %s, the cake and the band end up %s", (run, stamp, emblem) => {
  expect(figureAt(run, 4.2, "party")).toMatchObject({
    rows: [{ cards: [{ stamp: "booked" }, { stamp }, { stamp }, { emblem }] }],
  });
});

test.each([
  ["4-blocked", "started"],
  ["4-logged-commit", "commit"],
])("in %s, only the crashed coordinator’s log says “%s”", (run, text) => {
  const voter = { tokens: [{ text: "voted yes" }] };
  expect(figureAt(run, 2.3, "logs")).toMatchObject({
    rows: [{ cards: [{ tokens: [{ text }], stamp: "down" }, voter, voter, voter] }],
  });
});
