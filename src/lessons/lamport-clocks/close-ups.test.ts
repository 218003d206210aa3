import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("Rosa ends up short when updates are applied as they arrive", () => {
  expect(figureOf(play(scenario, "1-as-they-come.txt", 1.5), "lists")).toMatchObject({
    rows: [{ cards: [{ value: "$300" }, {}, { value: "$250", severity: "bad" }] }],
  });
});

test("an old message still advances the counter", () => {
  expect(figureOf(play(scenario, "4-counting.txt", 1.7), "receive")).toMatchObject({
    rows: [{ cards: [{ value: "5", stamp: "larger" }, { value: "1" }, { value: "6" }] }],
  });
});

test("Quinn waits for the crashed Rosa", () => {
  expect(figureOf(play(scenario, "7-wait.txt", 2), "safe")).toMatchObject({
    rows: [
      {
        cards: [
          { stamp: "all clear" },
          { stamp: "too early", tokens: [{ text: "3, r" }] },
          { title: "Waiting" },
        ],
      },
    ],
  });
});
