import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a late write sells a seat twice", () => {
  expect(figureOf(play(scenario, "4-after-the-check.txt", 8), "seats")).toMatchObject({
    rows: [{ cards: [{}, { title: "Seat 6", stamp: "sold twice" }, { state: "open" }] }],
  });
});

test("the timeline marks a pause, before and after the lease expires", () => {
  const spans = [{}, { from: 2.4e6, text: "frozen" }, { text: "frozen", tone: "traitor" }];
  expect(figureOf(play(scenario, "4-after-the-check.txt", 6.9), "turns")).toMatchObject({
    lines: [{}, { label: "alice thinks", spans }, {}],
  });
});

test("a slow clock shows time left on an expired lease", () => {
  expect(figureOf(play(scenario, "3-two-holders.txt", 5.2), "countdowns")).toMatchObject({
    bars: [{ text: "expired" }, { label: "alice", severity: "bad" }],
  });
});

test("a newer token raises the fence", () => {
  expect(figureOf(play(scenario, "5-fencing-token.txt", 5.45), "fence")).toMatchObject({
    rows: [{ cards: [{ value: "#34" }, { title: "Old fence", value: "#33", stamp: "now #34" }] }],
  });
});

test("the storage rejects the older token", () => {
  expect(figureOf(play(scenario, "5-fencing-token.txt", 7.55), "fence")).toMatchObject({
    rows: [{ cards: [{ value: "#33", stamp: "rejected" }, { value: "#34" }] }],
  });
});

test("the timeline says why Alice’s turn stops short", () => {
  expect(figureOf(play(scenario, "2-the-holder-crashes.txt", 6.3), "turns")).toMatchObject({
    lines: [{}, { spans: [{}, { text: "crashed", to: null }] }, {}],
  });
});
