import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("the tree counts the rows that a repair sent", () => {
  expect(figureOf(play(scenario, "1-missed.txt", 3.6), "tree")).toMatchObject({
    title: expect.stringMatching(/2 rows sent$/) as string,
  });
});
