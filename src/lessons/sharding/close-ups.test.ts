/** Tests what the close-ups show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Bars, Cards } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test.each([
  ["4-no-fence", "Its dinner goes to Rome."],
  ["4-fence", "Its dinner goes to Lima."],
])("in %s, the panda is in Lima: “%s”", (run, below) => {
  expect(figureAt(run, 2.7, "panda")).toMatchObject({
    rows: [{ cards: [{ value: "Lima" }, { title: "s3 says" }] }],
    below,
  });
});

test("the hot range is the first four bars", () => {
  const { bars, below } = figureAt("2-hot-range", 2.11, "heat") as Bars;
  expect(bars.flatMap(({ value }, i) => (value > 10 ? [i] : []))).toEqual([0, 1, 2, 3]);
  expect(below).toContain("71%");
});

test.each([
  ["6-scan", 1],
  ["6-scan-hashed", 4],
])("%s asks %i shards", (run, count) => {
  expect(
    (figureAt(run, 1.085, "scan") as Cards).rows[0]!.cards.filter((card) => card!.stamp),
  ).toHaveLength(count);
});

test("with ten shards, the busiest one gets all of the pandas", () => {
  expect(figureAt("7-ten-shards", 10.5, "line")).toMatchObject({
    rows: [
      { cards: [{ title: "The busiest shard: 19%" }] },
      { cards: [{ title: "A typical shard: 9%" }] },
    ],
    below: "10 shards do the work of 5.3 machines.",
  });
});

test("dinner waits while a fenced write is being retried", () => {
  expect(figureAt("4-fence", 2.07, "panda")).toHaveProperty(
    "below",
    "Dinner waits until the write is saved.",
  );
});

test("three consecutive keys hash to three shards", () => {
  const { rows } = figureAt("5-hashed", 1, "hashing") as Cards;
  expect(new Set(rows.map(({ cards }) => cards[2]!.tokens![0]!.text)).size).toBe(3);
});

test("the global index lists every package in Rome", () => {
  expect(figureAt("6-cities", 6.9, "global-index")).toHaveProperty(
    "rows.0.cards.2.tokens",
    ["20", "420", "900"].map((text) => expect.objectContaining({ text })),
  );
});

test("salting puts the panda on ten different shards", () => {
  const { rows } = figureAt("8-one-key", 8.5, "cluster") as Cards;
  expect(rows[1]!.cards[0]!.tokens!.filter(({ severity }) => severity === "good")).toHaveLength(10);
});
