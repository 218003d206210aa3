import { expect, test } from "vitest";
import type { Cards, Figure } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

type Outlines = Extract<Figure, { type: "outlines" }>;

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

test("of two reported values, the one with the higher ballot is marked", () => {
  expect(stamps(closeUp("ballots", "4-two-values", 2.2))).toEqual(["older", "down", "highest"]);
});

test("the second booking skips phase 1", () => {
  const { rows } = closeUp("trips", "2-one-phase-1", 2.3);
  expect(rows.map(({ cards }) => cards.at(-1)?.value)).toEqual(["4", "3"]);
});

test("four promises overlap the booking’s quorum, and three don’t", () => {
  const groups = (script: string, seconds: number) =>
    (figureOf(play(scenario, `${script}.txt`, seconds), "overlap") as Outlines).outlines.map(
      ({ nodes }) => nodes.join(" "),
    );
  expect(groups("7-two-of-five", 2.35)).toEqual(["n1 n2", "n2 n3 n4 n5"]);
  expect(groups("7-too-few", 2.21)).toEqual(["n1 n2", "n3 n4 n5"]);
});
