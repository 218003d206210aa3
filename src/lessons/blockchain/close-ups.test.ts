/** Tests what the close-ups show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Town } from "../../protocols/nakamoto/town.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

const townAt = (run: string, seconds: number, id: string) =>
  (figureAt(run, seconds, id) as Illustration<Town>).facts;

test("block 2 holds block 1's hash, until block 1 is edited", () => {
  const [first, second] = townAt("2-nobody-in-charge", 2.6, "blocks").opened!;
  expect(second!.previous).toBe(first!.hash);
  const [edited] = townAt("2-nobody-in-charge", 2.6, "edited").opened!;
  expect(edited!.hash).not.toBe(first!.hash);
  expect([first!.isValid, edited!.isValid]).toEqual([true, false]);
});

test("the miners win three, three, two, one, and one of ten blocks", () => {
  expect(townAt("2-lottery", 8.85, "winnings").won).toEqual([3, 3, 2, 1, 1]);
});

test("Mallory steals the shop's only coin", () => {
  expect(figureAt("5-one-coin-twice", 6.82, "takings")).toMatchObject({
    facts: { sold: 1, lost: 1 },
  });
});

test("Mallory is one block behind when the patient shop delivers", () => {
  expect(figureAt("6-three-confirmations", 9.4, "race")).toMatchObject({
    facts: { lead: -1, share: 30 },
  });
});
