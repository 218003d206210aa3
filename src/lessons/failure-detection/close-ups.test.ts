import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("phi accrual waits longer for the uneven link", () => {
  expect(figureOf(play(scenario, "6-uneven.txt", 300), "gaps")).toMatchObject({
    bars: expect.arrayContaining([
      expect.objectContaining({ label: "n2: timeout", text: "1.3 s" }),
      expect.objectContaining({ label: "n3: timeout", text: "3.0 s" }),
    ]),
  });
});

test("phi accrual calls one helicopter where a fixed timeout calls six", () => {
  expect(figureOf(play(scenario, "6-uneven.txt", 300), "alarms")).toMatchObject({
    rows: [{ cards: [{}, { stamp: "$5,000" }] }, { cards: [{}, { stamp: "$30,000" }] }, {}],
  });
});

test("each extra second cuts the false alarms tenfold", () => {
  expect(figureOf(play(scenario, "3-ten.txt", 200.035), "alarms")).toMatchObject({
    rows: [1_598, 155, 15].map((value) => ({ cards: [{}, { meter: { value } }] })),
  });
});

test("the club’s cards hold its 15 helicopters", () => {
  const figure = figureOf(play(scenario, "3-ten.txt", 200.035), "club");
  const cards = figure?.type === "cards" ? figure.rows.flatMap((row) => row.cards) : [];
  expect(cards.flatMap((card) => card?.tokens ?? [])).toHaveLength(15);
});

test("the timeline marks a lost heartbeat", () => {
  expect(figureOf(play(scenario, "7-one-loss.txt", 31.95), "timeline")).toMatchObject({
    lines: [
      {},
      { marks: expect.arrayContaining([expect.objectContaining({ text: "✗" })]) },
      {},
      {},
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
