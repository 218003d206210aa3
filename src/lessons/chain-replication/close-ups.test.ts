import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("an uncommitted answer sends Bob to a gate without a plane", () => {
  expect(figureOf(play(scenario, "2-anywhere.txt", 1.8), "gates")).toMatchObject({
    rows: [{ cards: [{ value: "12" }, { stamp: "no plane!" }, { stamp: "committed" }] }],
  });
});

test("a dirty read returns the version that the tail names", () => {
  expect(figureOf(play(scenario, "7-dirty.txt", 1.7), "lookup")).toMatchObject({
    rows: [{ cards: [{ stamp: "dirty" }, { value: "version 1" }, { value: "12" }] }],
  });
});

test("the lease ends while the master is still waiting", () => {
  expect(figureOf(play(scenario, "5-cut-off.txt", 3.6), "countdowns")).toMatchObject({
    rows: [{ cards: [{ stamp: "stops answering" }, { stamp: "still waiting" }] }],
  });
});
