import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("one vote of three isn't enough", () => {
  expect(figureOf(play(scenario, "6-a-witness.txt", 2.89), "ballots")).toMatchObject({
    rows: [{ cards: [{}, { stamp: "yes" }, { stamp: "no" }, { stamp: "needs 2" }] }],
  });
});
