import { expect, test } from "vitest";
import { play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a traitor shows no decision", () => {
  const { state } = play(scenario, "2-beth-lies.txt", 2.9).world.node("g2");
  const renderer = scenario.renderers["lieutenant"]!;
  expect(renderer.view(state, { id: "g2" }).photos).toMatchObject([{ label: "attacks" }]);
  expect(renderer.view(state, { id: "g2", isTraitor: true }).photos).toMatchObject([
    { label: "traitor" },
  ]);
});
