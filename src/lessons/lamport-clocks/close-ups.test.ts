import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("Rosa ends up short when updates are applied as they arrive", () => {
  expect(figureOf(play(scenario, "1-as-they-come.txt", 1.5), "lists")).toMatchObject({
    rows: [{ cards: [{ value: "$300" }, {}, { value: "$250", severity: "bad" }] }],
  });
});
