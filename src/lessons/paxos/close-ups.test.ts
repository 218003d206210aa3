import { expect, test } from "vitest";
import type { Cards, Figure } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

type Outlines = Extract<Figure, { type: "outlines" }>;

const closeUp = (id: string, script: string, seconds: number) =>
  figureOf(play(scenario, `${script}.txt`, seconds), id) as Cards;
const stamps = ({ rows }: Cards) => rows.flatMap(({ cards }) => cards.map((card) => card?.stamp));

test("the jam ships only if the acceptors keep their promises", () => {
  expect(stamps(closeUp("jars", "9-no-promise", 4.5))[2]).toBe("recall");
  expect(stamps(closeUp("jars", "4-a-promise", 2.2))[2]).toBe("waiting");
  expect(stamps(closeUp("jars", "4-a-promise", 4.5))[2]).toBe("ship it");
});

test("a proposer adopts the highest report, unless that rule is off", () => {
  expect(stamps(closeUp("reports", "6-highest-ballot", 1.6))).toEqual([
    undefined,
    "highest",
    undefined,
    "adopted",
  ]);
  expect(stamps(closeUp("reports", "5-no-adoption", 2))[3]).toBe("ignored it");
});

test("promises close ballot 1 before fig has a majority", () => {
  const { rows } = closeUp("history", "6-highest-ballot", 1.6);
  expect(rows.map(({ cards }) => cards.map((card) => card?.stamp ?? card?.value))).toEqual([
    ["fig", "too late", "too late", "–"],
    ["too late", "kiwi", "kiwi", "kiwi"],
    ["kiwi", "kiwi", "–", "kiwi"],
  ]);
});

test("the majority that chose fig shares an acceptor with the one that answered Bob", () => {
  const { outlines } = figureOf(play(scenario, "5-nobody-knows.txt", 2.2), "overlap") as Outlines;
  expect(outlines.map(({ nodes }) => nodes.toSorted().join(" "))).toEqual(["a1 a2", "a2 a3"]);
});
