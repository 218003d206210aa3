/** Tests the facts that the illustrations draw at the lesson's decisive moments. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["3-an-old-value-comes-late", 1.08, "cafeteria", "answers.0.dish", "soup"],
  ["3-an-old-value-comes-late", 1.15, "story", "3.verdict", "stale"],
  ["4-a-lease", 1.08, "cafeteria", "kiosks.0.lease", 1],
  ["4-a-lease", 1.08, "cafeteria", "validFrom", 2],
  ["4-a-lease", 1.115, "story", "3.verdict", "refused"],
  ["8-write-back", 1.52, "cafeteria", "kiosks.0.isLost", true],
  ["8-write-through", 1.52, "cafeteria", "kiosks.0.isLost", false],
  ["6-single-flight", 1.5, "crowd", "queries", 1],
])("%s at %d s: “%s” has the right %s", (run, time, id, path, value) => {
  expect(figureOf(play(scenario, `${run}.txt`, time), id)).toHaveProperty(`facts.${path}`, value);
});
