import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("the entry for the missing question holds the answer back", () => {
  expect(figureOf(play(scenario, "2-held-back.txt", 1.4), "rule")).toMatchObject({
    below: "Waiting for ann’s message #1.",
    rows: [
      {
        cards: [
          {},
          {
            stamp: "held back",
            fields: [{ severity: "bad" }, { severity: "good" }, { severity: "good" }],
          },
        ],
      },
    ],
  });
});

test("a sender’s second message isn’t next until its first is delivered", () => {
  expect(figureOf(play(scenario, "3-two-conditions.txt", 1.53), "rule")).toMatchObject({
    rows: [{ cards: [{}, { fields: [{ text: "2 ✗ not next" }, {}, {}] }] }],
  });
});

test("each of two held messages names the rule that it violates", () => {
  expect(figureOf(play(scenario, "3-two-conditions.txt", 1.75), "rule")).toMatchObject({
    rows: [{ cards: [{}, { stamp: "rule 1 ✗" }, { stamp: "rule 2 ✗" }] }],
  });
});

test("one arrival releases both held messages", () => {
  expect(figureOf(play(scenario, "3-two-conditions.txt", 1.95), "rule")).toMatchObject({
    rows: [{ cards: [{}, { stamp: "delivered" }, { stamp: "delivered" }] }],
  });
});

test("Cat goes alone without the queue", () => {
  expect(figureOf(play(scenario, "1-answer-first.txt", 1.95), "concerts")).toMatchObject({
    rows: [
      { cards: [{ tokens: [{ text: "cat" }] }, { tokens: [{ text: "ann" }, { text: "bob" }] }] },
    ],
  });
});
