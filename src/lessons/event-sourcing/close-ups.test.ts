/** Tests what the close-ups show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Cards } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test("without the version check, the fold ends below zero", () => {
  expect((figureAt("3-both-unchecked", 1.9, "fold") as Cards).rows[0]!.cards.at(-1)).toMatchObject({
    value: "−40",
    severity: "bad",
  });
});

test("the second append expects v3 and finds v4", () => {
  expect(figureAt("3-both-withdraw", 1.9, "check")).toMatchObject({
    rows: [
      { cards: [{}, {}, { stamp: "saved" }] },
      { cards: [{ title: "expects v3" }, { title: "log is at v4" }, { stamp: "conflict" }] },
    ],
  });
});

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

test("with the version check, Bob's withdrawal is struck out", () => {
  expect(figureAt("3-both-withdraw", 1.9, "spending")).toMatchObject({
    rows: [
      {
        cards: [
          { value: "80" },
          { stamp: "paid" },
          { title: "c2", state: "gone" },
          { value: "20" },
        ],
      },
    ],
  });
});

test("a lost acknowledgment puts two copies in the queue", () => {
  expect((figureAt("5-outbox", 2.15, "outbox") as Cards).rows[0]!.cards[2]!.tokens).toHaveLength(2);
});
