/** Tests what the close-ups show at the lesson's decisive moments. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([["8-canary", 30.45, "versions", "rows.0.cards.1", { stamp: "rolled back" }]])(
  "%s at %d s: the close-up “%s” has the right verdict",
  (run, time, id, path, part) => {
    const figure = figureOf(play(scenario, `${run}.txt`, time), id);
    expect(figure).toHaveProperty(path, expect.objectContaining(part));
  },
);
