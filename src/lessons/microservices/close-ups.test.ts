/** Tests what the close-ups show at the lesson's decisive moments. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["2-fallback", 2.5, "page", "rows.0.cards.1", { stamp: "fallback" }],
  ["3-cascade", 5.06, "threads", "rows.0.cards.0", { emblem: "sleeping-face" }],
  ["3-cascade", 5.06, "littles-law", "rows.0.cards.2", { value: "30", severity: "bad" }],
  ["5-oldest-first", 220, "line", "rows.0.cards.2", { stamp: "already left" }],
  ["6-newest-first", 220, "line", "rows.0.cards.2", { stamp: "in time" }],
])("%s at %d s: the close-up “%s” has the right verdict", (run, time, id, path, part) => {
  const figure = figureOf(play(scenario, `${run}.txt`, time), id);
  expect(figure).toHaveProperty(path, expect.objectContaining(part));
});
