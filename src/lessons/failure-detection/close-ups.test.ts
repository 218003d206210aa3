import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("phi accrual waits longer for the uneven link", () => {
  expect(figureOf(play(scenario, "6-uneven.txt", 300), "gaps")).toMatchObject({
    bars: expect.arrayContaining([
      expect.objectContaining({ label: "wait", text: "1.3" }),
      expect.objectContaining({ label: "wait", text: "3.0" }),
    ]),
  });
});

test("phi accrual calls one helicopter where a fixed timeout calls six", () => {
  expect(figureOf(play(scenario, "6-uneven.txt", 300), "alarms")).toMatchObject({
    rows: [{ cards: [{}, { stamp: "$5,000" }] }, { cards: [{}, { stamp: "$30,000" }] }, {}],
  });
});

test("a tenfold drop in false alarms draws a tenth as many helicopters", () => {
  expect(figureOf(play(scenario, "3-ten.txt", 200.035), "alarms")).toMatchObject({
    rows: [
      { cards: [{}, { tokens: { length: 16 } }] },
      { cards: [{}, { tokens: { length: 2 } }] },
      { cards: [{}, { tokens: [{ state: "open" }] }] },
    ],
  });
});

test("φ reaches 3 at each link’s timeout", () => {
  const rowOf = (text: string) => ({
    cards: [{}, {}, { tokens: [{ text }, { text: "1 in 1,000" }] }],
  });
  expect(figureOf(play(scenario, "6-uneven.txt", 300), "suspicion")).toMatchObject({
    rows: [rowOf("1.3 s"), rowOf("3.0 s")],
  });
});
