import { expect, test } from "vitest";
import { rendererFor } from "../../protocols/vector-clocks/view.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a receive takes the larger entries and adds one to its own", () => {
  expect(figureOf(play(scenario, "2-by-hearsay.txt", 1.35), "merge")).toMatchObject({
    rows: [{ cards: [{}, {}, { fields: [{ text: "2" }, { text: "2 + 1" }, { text: "1" }] }] }],
  });
});

test("the reply and the local event are concurrent", () => {
  expect(figureOf(play(scenario, "2-three-numbers.txt", 1.65), "compare")).toMatchObject({
    below: expect.stringContaining("concurrent"),
  });
});

test("a list in flight has no verdict yet", () => {
  expect(figureOf(play(scenario, "4-late-and-old.txt", 1.54), "versions")).toMatchObject({
    below: "",
  });
});

test("the late list is older", () => {
  expect(figureOf(play(scenario, "4-late-and-old.txt", 1.7), "versions")).toMatchObject({
    below: expect.stringContaining("older"),
  });
});

test("a clock that was reset is drawn in place of the list’s version", () => {
  const { state, spec } = play(scenario, "7-it-forgets.txt", 1.35).world.node("q");
  expect(rendererFor("list").view(state, spec)).toMatchObject({
    rows: [{ text: "clock (0,0,0)" }],
  });
});

test("conflicting lists each have their own tag", () => {
  const both = play(scenario, "5-neither-knew.txt", 1.35).world.node("p");
  expect(rendererFor("list").view(both.state, both.spec)).toMatchObject({
    rows: [{ text: "milk (0,1,0)" }, { text: "bread (0,0,1)" }],
  });
});
