import { expect, test } from "vitest";
import type { Cards } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const closeUp = (id: string, script: string, seconds: number) =>
  figureOf(play(scenario, `${script}.txt`, seconds), id) as Cards;
const stamps = ({ rows }: Cards) => rows.flatMap(({ cards }) => cards.map((card) => card?.stamp));

test("majorities can be disjoint after adding two servers, but not after adding one", () => {
  expect(closeUp("overlap", "1-two-at-once", 4.21).severity).toBe("bad");
  expect(closeUp("overlap", "2-one-at-a-time", 4.21).severity).toBe("good");
});

test("a joint configuration is counted against both lists", () => {
  expect(stamps(closeUp("roll-call", "5-both-majorities", 4.15))).toEqual(["needs 2", "enough"]);
});

test("the count names the entry that it’s about", () => {
  expect([
    closeUp("roll-call", "5-both-majorities", 4.15).title,
    closeUp("roll-call", "4-a-dead-server", 6.7).title,
    closeUp("roll-call", "7-with-the-rule", 5.7).title,
  ]).toEqual(["Who has both lists?", "Who has Oslo?", "Who has the no-op?"]);
});

test("a dead voter still counts toward the total", () => {
  expect(closeUp("roll-call", "4-a-dead-server", 5.1).rows[0]!.cards).toMatchObject([
    { value: "2", stamp: "needs 3" },
  ]);
});

test("a leader’s outline keeps its color when another leader comes or goes", () => {
  const outlinesAt = (seconds: number) =>
    figureOf(play(scenario, "7-two-changes-of-one-list.txt", seconds), "majorities");
  const c = { label: expect.stringContaining("n3"), tone: "write" };
  const a = { label: expect.stringContaining("n1"), tone: "read" };
  expect([5.045, 5.88, 7.41].map(outlinesAt)).toMatchObject([
    { outlines: [c, a] },
    { outlines: [a] },
    { outlines: [a, c] },
  ]);
});
