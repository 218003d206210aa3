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

test("the endless levels appear only at dawn", () => {
  expect(figureOf(play(scenario, "3-two-confirmations.txt", 1.3), "ladder")).toMatchObject({
    rows: [{ cards: [{}, {}, { stamp: "lost" }] }],
  });
});

test("the chain of nights forces Bob to attack without a plan", () => {
  expect(figureOf(play(scenario, "4-four-nights.txt", 8.6), "proof-4")).toMatchObject({
    rows: [
      { cards: [{}, { link: { sign: "=" } }, {}, { link: { sign: "=" } }] },
      { cards: [{}, {}, { link: { sign: "=" } }, { stamp: "must join" }] },
    ],
  });
});

test("a longer chain shows its last three messages", () => {
  expect(figureOf(play(scenario, "set confirmations 3", 2.6), "ladder")).toMatchObject({
    rows: [{ cards: [{ title: "ack 1" }, { title: "ack 2" }, { title: "ack 3" }, {}] }],
  });
});

test("an army that attacks alone is wiped out, and the city holds", () => {
  expect(figureOf(play(scenario, "2-the-confirmation-is-lost.txt", 2.6), "battle")).toMatchObject({
    rows: [{ cards: [{ stamp: "in camp" }, { stamp: "holds" }, { stamp: "wiped out" }] }],
  });
});

test("each copy of a message has a runner, unless it was captured", () => {
  expect(
    figureOf(play(scenario, "2-the-confirmation-is-lost.txt", 1.3), "messengers"),
  ).toMatchObject({
    rows: [{ cards: [{ stamp: "1 sent" }, { stamp: "1 captured" }] }],
  });
});
