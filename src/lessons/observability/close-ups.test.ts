/** Tests what the close-ups show at the lesson's decisive moments. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["2-slow", 15.1, "budget", "rows.0.cards.2", { value: "25×", severity: "bad" }],
  ["2-slow", 4.1, "sli", "rows.0.cards.0", { value: "100%" }],
  ["2-slow", 15.1, "self-time", "lines.1.spans.0", { text: "waiting" }],
  ["2-slow", 15.1, "self-time", "lines.2.spans.0", { tone: "traitor" }],
  ["2-slow", 15.1, "both", "spans.5", { label: "Bad: web" }],
  ["2-slow", 15.1, "order-times", "line", { at: expect.closeTo(800_000, -5) }],
  ["7-toy-head", 30.1, "traces", "rows.0.cards.4", { stamp: "5 of 5" }],
  ["5-errors", 15.1, "errors", "bars.0", { value: 7 }],
  ["8-case", 15.1, "calls", "bars.2", { label: "db", value: 43 }],
  ["6-no-context", 2.1, "traces", "rows.0.cards.4", { stamp: "1 of 5" }],
  ["1-one-order", 2.1, "traces", "rows.0.cards.0", { stamp: "5 of 5" }],
])("%s at %d s: the close-up “%s” has the right verdict", (run, time, id, path, part) => {
  const figure = figureOf(play(scenario, `${run}.txt`, time), id);
  expect(figure).toHaveProperty(path, expect.objectContaining(part));
});
