import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("an eventual store shows Carol a plan that never existed", () => {
  expect(figureOf(play(scenario, "4-cake-eventual.txt", 2.3), "plans")).toMatchObject({
    rows: [{ cards: [{}, {}, {}, { stamp: "no such plan" }] }],
  });
});
