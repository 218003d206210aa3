/** Tests what the close-ups show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test("a table of IDs would skip only the repeated order", () => {
  expect(figureAt("5-pause", 8, "saved-ids")).toMatchObject({
    facts: [false, false, true].map((isRepeat) => ({ isRepeat })),
  });
});
