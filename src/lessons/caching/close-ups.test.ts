/** Tests what the close-ups show at the lesson's decisive moments. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["1-a-miss-and-a-hit", 1.3, "waits", "bars.0", { label: "miss", value: 100 }],
  ["1-a-miss-and-a-hit", 1.3, "waits", "bars.1", { label: "hit", value: 20 }],
  ["7-five-seconds", 200, "hits", "rows.0.cards.0", { value: "98% hits" }],
])("%s at %d s: the close-up “%s” has the right verdict", (run, time, id, path, part) => {
  const figure = figureOf(play(scenario, `${run}.txt`, time), id);
  expect(figure).toHaveProperty(path, expect.objectContaining(part));
});
