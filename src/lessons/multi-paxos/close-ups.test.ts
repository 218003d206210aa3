import { expect, test } from "vitest";
import type { Cards } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const closeUp = (id: string, script: string, seconds: number) =>
  figureOf(play(scenario, `${script}.txt`, seconds), id) as Cards;
const stamps = ({ rows }: Cards) => rows.flatMap(({ cards }) => cards.map((card) => card?.stamp));

test("a slot’s card says whether it’s a gap, chosen, or chosen twice", () => {
  expect(stamps(closeUp("logs", "4-gap", 1.45))).toEqual(["n1 leads", "gap", "chosen", undefined]);
  expect(stamps(closeUp("logs", "1-no-phase-1", 3.05))).toEqual([
    "skipped",
    "two values",
    "chosen",
    undefined,
  ]);
});

test("a slot that a quorum has accepted is chosen, even if no server knows that", () => {
  expect(stamps(closeUp("logs", "4-no-op", 1.5))[2]).toBe("chosen");
});
