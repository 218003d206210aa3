import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Town } from "../../protocols/nakamoto/town.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const factsAt = (run: string, seconds: number, id: string) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration<Town>).facts;

test("only the miner that found the block has a hash below the target", () => {
  const winners = (seconds: number) =>
    factsAt("2-nobody-in-charge", seconds, "lottery").miners.filter(
      ({ ticket }) => Number(ticket!.hash) < 100,
    );
  expect(winners(1.4)).toEqual([]);
  expect(winners(1.56)).toMatchObject([{ id: "m5", ticket: { hasWon: true } }]);
});

test("the shop's ledger hides the secret block until it replaces the payment", () => {
  const marks = (seconds: number, id: string) =>
    factsAt("5-one-coin-twice", seconds, id).blocks.flatMap(({ mark }) => mark ?? []);
  expect(marks(6.25, "town")).toEqual(["pays shop", "pays self"]);
  expect(marks(6.25, "ledger")).toEqual(["pays shop"]);
  expect(marks(6.82, "ledger")).toEqual(["pays self"]);
});
