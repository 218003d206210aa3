import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("quorums of two share a replica", () => {
  expect(figureOf(play(scenario, "2-overlap.txt", 3), "overlap")).toMatchObject({
    rows: [{ cards: [{}, {}, { stamp: "n2 in both" }] }],
  });
});

test("a fast clock makes the earlier write count as newer", () => {
  expect(figureOf(play(scenario, "6-fast-clock.txt", 2), "timestamps")).toMatchObject({
    rows: [{ cards: [{ value: "Oslo", stamp: "counts as newer" }, { value: "Lima" }] }],
  });
});
