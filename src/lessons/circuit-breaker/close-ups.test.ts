/** Tests what the close-ups show at the lesson's decisive moments. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["2-four-attempts", 13.05, "attempts", "rows.0.cards.3", { stamp: "wasted" }],
  ["2-four-attempts", 13.05, "attempts", "rows.0.cards.3.link", { text: "2 s" }],
  ["3-the-storm", 18, "backlog", "bars.8", { label: "18 s", value: 187, severity: "bad" }],
  ["3-the-storm", 18, "backlog", "bars.3", { label: "8 s\nslow", value: 30 }],
  ["3-the-storm", 18, "traffic", "bars.2", { label: "Goodput", value: 0 }],
  ["4-a-budget", 10, "budgets", "rows.0.cards.0", { stamp: "can’t retry" }],
  ["5-the-breaker-opens", 8.12, "breaker", "rows.0.cards.1", { state: "current" }],
  ["6-one-may-try", 10.13, "trial", "rows.0.cards.2", { title: "Half-open", state: "current" }],
  ["5-the-breaker-opens", 8.7, "breakers", "rows.0.cards.2", { stamp: "Open" }],
  ["7-all-at-once", 3.13, "herd", "bars.5", { value: 9, severity: "bad" }],
])("%s at %d s: the close-up “%s” has the right verdict", (run, time, id, path, part) => {
  const figure = figureOf(play(scenario, `${run}.txt`, time), id);
  expect(figure).toHaveProperty(path, expect.objectContaining(part));
});
