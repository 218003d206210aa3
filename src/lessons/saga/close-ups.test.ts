/** Tests what the close-ups show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Cards } from "#sdk";
import { figureOf, metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test.each([
  ["2-no-compensation", 700, "bad"],
  ["2-no-car", 0, "good"],
])("in %s, Alice ends up paying %i dollars", (run, value, tone) => {
  expect(figureAt(run, 2.3, "bill")).toMatchObject({ title: `c1’s bill: $${value}` });
  expect(metricValueOf(play(scenario, `${run}.txt`, 2.3), "paid")).toMatchObject({ value, tone });
});

test("a booking that arrives after its cancellation costs nothing", () => {
  expect(figureAt("7-overtaken", 3.2, "bill")).toMatchObject({
    title: "c1’s bill: $0",
    rows: [
      { cards: [{}, { stamp: "ignored" }, {}] },
      { cards: [{}, { title: "C2: noted" }, null] },
    ],
  });
});

test("Bob is refused between Alice's booking and her cancellation", () => {
  const cards = [
    { title: "c1", stamp: "takes it" },
    { title: "c2", stamp: "too late" },
    { title: "c1", stamp: "gives it back" },
  ];
  expect(figureAt("3-last-seat", 2.2, "seat")).toMatchObject({ rows: [{ cards }] });
});

test("the saga log survives the crash, with the hotel’s step unfinished", () => {
  expect(figureAt("6-crash", 1.55, "log")).toMatchObject({
    rows: [{ cards: [{ stamp: "done" }, { stamp: "no reply" }, { state: "open" }] }],
  });
});

test("a hotel that forgets cancellations doesn't note one", () => {
  const script =
    "rule remember-cancel off; set failures 0; set workload off; latency all 100ms; " +
    "at 1s client c1 book; at 1.31s delay m4 1.8s; at 1.71s drop m5; at 2.11s drop m6";
  const bill = figureOf(play(scenario, script, 2.7), "bill");
  expect(bill).toHaveProperty("rows.1.cards.1.title", "C2: $0");
});

test("every trip gets one picture", () => {
  const { title, rows } = figureAt("4-toy", 60, "outcomes") as Cards;
  expect(title).toBe(`${rows.flatMap(({ cards }) => cards[0]!.tokens!).length} trips so far`);
});
