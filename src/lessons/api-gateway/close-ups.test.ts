/** Tests what the close-ups show at the lesson's decisive moments. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["2-wrong-key", 1.5, "checks", "rows.0.cards.0", { value: "1234", stamp: "401" }],
  ["4-boundary", 60.5, "counts", "rows.0.cards.2", { title: "In 1 s", stamp: "2× the limit" }],
  ["6-flood", 60.5, "counts", "rows.0.cards.2", { value: "101", severity: "good" }],
  ["6-flood", 60.5, "counts", "rows.0.cards.1", { title: "Newly earned", value: "1" }],
  ["5-bucket", 1.5, "bucket", "rows.0.cards.1", { value: "2 of 3" }],
  ["7-two", 2.2, "counts", "rows.0.cards.2", { value: "200", severity: "bad" }],
  ["5-bucket", 41.4, "bucket", "rows.0.cards.1", { value: "2 of 3" }],
  ["1-routes", 1.4, "routes", "rows.0.cards.1", { value: "films", state: "current" }],
  ["4-boundary", 60.5, "windows", "lines.1.spans.1", { text: "100" }],
  ["6-log", 119.4, "sliding-log", "rows.0.cards.1", { value: "100 of 100" }],
  ["4-challenge", 61, "ambush", "lines.2.marks.0", { text: "0 in line" }],
  ["8-canary", 30.45, "versions", "rows.0.cards.1", { stamp: "rolled back" }],
])("%s at %d s: the close-up “%s” has the right verdict", (run, time, id, path, part) => {
  const figure = figureOf(play(scenario, `${run}.txt`, time), id);
  expect(figure).toHaveProperty(path, expect.objectContaining(part));
});
