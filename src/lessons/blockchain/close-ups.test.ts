/** Tests what the close-ups show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Card, Cards } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

const cardsAt = (run: string, seconds: number, id: string) =>
  (figureAt(run, seconds, id) as Cards).rows.at(-1)!.cards;
const fieldOf = (card: Card | null | undefined, name: string) =>
  card!.fields!.find(({ label }) => label === name)!.text;

test("block 2 holds block 1's hash, until block 1 is edited", () => {
  const [first, second] = cardsAt("2-nobody-in-charge", 2.6, "blocks");
  expect(fieldOf(second, "previous")).toBe(fieldOf(first, "hash"));
  const [edited] = cardsAt("2-nobody-in-charge", 2.6, "edited");
  expect(fieldOf(edited, "hash")).not.toBe(fieldOf(first, "hash"));
  expect(edited).toMatchObject({ stamp: "invalid" });
});

test("the miners win three, three, two, one, and one of ten blocks", () => {
  expect(
    cardsAt("2-lottery", 8.85, "winnings")
      .map((card) => card!.value)
      .join(" "),
  ).toBe("3 3 2 1 1");
});

test("Mallory steals the shop's only coin", () => {
  expect(cardsAt("5-one-coin-twice", 6.82, "takings")).toMatchObject([
    { value: "0" },
    { value: "1" },
  ]);
});
