import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("each ack adds one level of knowledge", () => {
  expect(figureOf(play(scenario, "3-two-confirmations.txt", 2.6), "ladder")).toMatchObject({
    rows: [
      { cards: [{ stamp: "true" }, { stamp: "true" }, { stamp: "lost" }, { stamp: "never" }] },
    ],
  });
});

test("the chain of nights forces Bob to attack without a plan", () => {
  expect(figureOf(play(scenario, "4-four-nights.txt", 8.6), "proof")).toMatchObject({
    rows: [
      { cards: [{}, { link: { sign: "=" } }, {}, { link: { sign: "=" } }] },
      { cards: [{}, {}, { link: { sign: "=" } }, { stamp: "absurd" }] },
    ],
  });
});

test("a longer chain shows its last three messages", () => {
  expect(figureOf(play(scenario, "set confirmations 3", 2), "ladder")).toMatchObject({
    rows: [{ cards: [{ title: "ack 1" }, { title: "ack 2" }, { title: "ack 3" }, {}] }],
  });
});
