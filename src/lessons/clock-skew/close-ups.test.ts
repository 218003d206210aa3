import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("the older write wins with a fast wall clock", () => {
  expect(figureOf(play(scenario, "1-one-fast-clock.txt", 2), "duel")).toMatchObject({
    below: "The older write wins!",
  });
});

test("the newer write wins with hybrid clocks", () => {
  expect(figureOf(play(scenario, "3-go-on-from-there.txt", 2), "duel")).toMatchObject({
    below: "The newer write wins.",
  });
});

test("the wall clock takes over once it passes the remembered time", () => {
  expect(figureOf(play(scenario, "4-catching-up.txt", 4.75), "times")).toMatchObject({
    rows: [
      { cards: [{ stamp: "latest" }, { state: "idle" }, { state: "idle" }, { title: "$700" }] },
    ],
  });
});
