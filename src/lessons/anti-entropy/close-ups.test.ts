import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("each level of the search halves the suspects", () => {
  expect(figureOf(play(scenario, "1-missed.txt", 3.46), "search")).toMatchObject({
    rows: [
      {
        cards: [
          { stamp: "16 left" },
          { stamp: "8 left" },
          { stamp: "4 left" },
          { stamp: "2 left" },
        ],
      },
    ],
  });
});

test("an old row beats a purged delete", () => {
  expect(figureOf(play(scenario, "5-forgotten.txt", 3.7), "duel")).toMatchObject({
    rows: [{ cards: [{ value: "nothing" }, { value: "Rome", stamp: "wins" }] }],
  });
});

test("a tombstone beats an old row", () => {
  expect(figureOf(play(scenario, "5-tombstone.txt", 3.7), "duel")).toMatchObject({
    rows: [{ cards: [{ value: "deleted", stamp: "wins" }, { state: "gone" }] }],
  });
});

test("with a long interval, every repair comes after the purge", () => {
  const figure = figureOf(play(scenario, "6-toy.txt", 22), "race");
  const repairs =
    figure?.type === "times" ? figure.lines.slice(1).flatMap(({ spans }) => spans) : [];
  expect(new Set(repairs.map(({ tone }) => tone))).toEqual(new Set(["traitor"]));
});

test("the search reveals only the seven hashes that the replicas compared", () => {
  const figure = figureOf(play(scenario, "1-missed.txt", 3.46), "asked");
  const boxes = figure?.type === "hashes" ? figure.levels.flat() : [];
  expect(boxes.filter(({ hashes }) => hashes.length > 0)).toHaveLength(7);
});

test("the tree counts the rows that a repair sent", () => {
  expect(figureOf(play(scenario, "1-missed.txt", 3.6), "tree")).toMatchObject({
    title: expect.stringMatching(/2 rows sent$/) as string,
  });
});

test.each([
  [2.07, ["502", "031", "ddd"]],
  [2.55, ["285", "c94"]],
  [4.17, ["971", "faf", "99d", "571"]],
  [5.07, ["29e", "407", "6aa"]],
])("at %f s, the tree has the hashes that the role-play quotes", (seconds, quoted) => {
  const figure = figureOf(play(scenario, "3-you-search.txt", seconds), "one-tree");
  const boxes = figure?.type === "hashes" ? figure.levels.flat() : [];
  expect(boxes.flatMap(({ hashes }) => hashes)).toEqual(expect.arrayContaining(quoted));
});
