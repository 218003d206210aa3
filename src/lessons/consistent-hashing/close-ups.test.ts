/** Tests what the close-ups show at the lesson's decisive moments. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["1-the-remainder", 1, "remainder", "rows.1.cards.1", { title: "remainder 2", value: "s3" }],
  ["2-one-node-more", 2, "remainder", "rows.1.cards.1", { value: "s1", stamp: "moves" }],
])("%s at %d s: the close-up “%s” has the right verdict", (run, time, id, path, part) => {
  const figure = figureOf(play(scenario, `${run}.txt`, time), id);
  expect(figure).toHaveProperty(path, expect.objectContaining(part));
});
