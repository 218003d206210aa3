/** Tests what the close-ups show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Cards } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test("a dual write leaves a hole in the projection's sum", () => {
  const tokens = [{}, {}, {}, { state: "open" }, { text: "+20" }];
  expect(figureAt("4-save-first", 4.6, "sums")).toMatchObject({
    rows: [
      { cards: [{}, { value: "40" }] },
      { cards: [{ tokens }, { value: "100", stamp: "wrong" }] },
    ],
  });
});

test("a projection that will never get v4 is stuck, not just behind", () => {
  const verdict = (run: string, seconds: number) =>
    (figureAt(run, seconds, "sums") as Cards).rows[1]!.cards[1]!.stamp;
  expect([verdict("5-crash-dual-write", 2.2), verdict("5-outbox", 1.45)]).toEqual([
    "stuck",
    "behind",
  ]);
});
