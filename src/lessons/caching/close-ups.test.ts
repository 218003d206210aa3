/** Tests what the close-ups show at the lesson's decisive moments. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["1-a-miss-and-a-hit", 1.3, "waits", "bars.0", { label: "miss", value: 100 }],
  ["1-a-miss-and-a-hit", 1.3, "waits", "bars.1", { label: "hit", value: 20 }],
  ["3-an-old-value-comes-late", 1.15, "story", "rows.0.cards.3", { stamp: "stale" }],
  ["4-a-lease", 1.115, "story", "rows.0.cards.3", { stamp: "refused" }],
  ["4-a-lease", 1.115, "story", "rows.0.cards.1.tokens.1", { text: "w2" }],
  ["4-a-lease", 1.115, "story", "rows.0.cards.0", { stamp: "revoked" }],
  ["4-a-lease", 1.04, "story", "rows.0.cards.0.tokens.2", { text: "lease", state: "current" }],
  ["8-write-through", 1.52, "story", "rows.0.cards.0.tokens.1", { text: "w1" }],
  ["8-write-back", 1.25, "story", "rows.0.cards.1.tokens.0", { text: "cache" }],
  ["7-five-seconds", 200, "hits", "rows.0.cards.0", { value: "98% hits" }],
])("%s at %d s: the close-up “%s” has the right verdict", (run, time, id, path, part) => {
  const figure = figureOf(play(scenario, `${run}.txt`, time), id);
  expect(figure).toHaveProperty(path, expect.objectContaining(part));
});
