/** Tests what the close-ups show at the lesson's decisive moments. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["1-in-turn", 2.8, "customers", 0, { tokens: [{ text: "Gus" }, { text: "Priya" }] }],
  ["2-fewest-requests", 2.8, "choice", 1, { value: "0", stamp: "picked" }],
  ["6-a-crash", 2.4, "health", 1, { emblem: "broken-heart", stamp: "Hana lost" }],
  ["6-a-crash", 2.55, "health", 1, { stamp: "out" }],
  ["7-only-paused", 3.1, "bill", 2, { value: "$20", stamp: "paid" }],
  ["7-only-paused", 4.1, "bill", 2, { value: "$40", stamp: "overcharged" }],
])("%s at %d s: the close-up “%s” has the right verdict", (run, time, id, index, card) => {
  const figure = figureOf(play(scenario, `${run}.txt`, time), id);
  expect(figure?.type === "cards" && figure.rows[0]!.cards[index]).toMatchObject(card);
});
