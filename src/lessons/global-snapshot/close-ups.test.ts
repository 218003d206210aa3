import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("balances alone miss ten coins", () => {
  expect(figureOf(play(scenario, "1-coins-vanish.txt", 1.9), "audit")).toMatchObject({
    below: "10 coins are missing!",
  });
});

test("the recorded channel completes the total", () => {
  expect(figureOf(play(scenario, "4-recorded.txt", 1.9), "audit")).toMatchObject({
    rows: [{ cards: [{ value: "100" }, { value: "90" }, { value: "10" }, { value: "200" }] }],
  });
});

test("the recorded balances never occurred", () => {
  expect(figureOf(play(scenario, "6-never-was.txt", 1.85), "history")).toMatchObject({
    rows: [{ cards: [{}, {}, {}, { link: { sign: "≠" } }] }],
  });
});

test("a channel stays open until its marker arrives", () => {
  expect(figureOf(play(scenario, "4-recorded.txt", 1.55), "channels")).toMatchObject({
    rows: [
      {
        cards: [
          { stamp: "recording", fields: [{ text: "10", severity: "warning" }] },
          { stamp: "done" },
        ],
      },
    ],
  });
});
