import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("each ack adds one level of knowledge", () => {
  expect(figureOf(play(scenario, "3-two-confirmations.txt", 2.6), "ladder")).toMatchObject({
    rows: [{ cards: [{ stamp: "true" }, { stamp: "true" }, { stamp: "lost" }] }],
  });
});

test("a longer chain shows its last three messages", () => {
  expect(figureOf(play(scenario, "set confirmations 3", 2.6), "ladder")).toMatchObject({
    rows: [{ cards: [{ title: "ack 1" }, { title: "ack 2" }, { title: "ack 3" }] }],
  });
});
