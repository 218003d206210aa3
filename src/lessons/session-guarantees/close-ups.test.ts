import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a server that lacks the session's write can't answer", () => {
  expect(figureOf(play(scenario, "7-price.txt", 1.8), "check")).toMatchObject({
    rows: [{ cards: [{}, { stamp: "behind" }, {}] }],
  });
});

test("the older choice wins without monotonic writes", () => {
  expect(figureOf(play(scenario, "6-first-wins.txt", 2.75), "numbers")).toMatchObject({
    rows: [{ cards: [{ value: "Sat", stamp: "wins" }, { value: "Sun" }] }],
  });
});

test("Carol's cake and party don't match", () => {
  expect(figureOf(play(scenario, "5-no-question.txt", 2.85), "plan")).toMatchObject({
    rows: [{ cards: [{ value: "Fri", stamp: "out of date" }, {}] }],
  });
});

test("the check of a saved write is in the past tense", () => {
  expect(figureOf(play(scenario, "7-challenge.txt", 1.25), "check")).toMatchObject({
    title: "c1’s last write",
    rows: [{ cards: [{ title: "c1 needed" }, {}, { value: "Sun" }] }],
  });
});
