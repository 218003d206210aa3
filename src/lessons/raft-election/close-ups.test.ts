import { expect, test } from "vitest";
import type { Bars, Cards } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const closeUp = (id: string, script: string, seconds: number) =>
  figureOf(play(scenario, `${script}.txt`, seconds), id) as Cards;
const stamps = ({ rows }: Cards) => rows.flatMap(({ cards }) => cards.map((card) => card?.stamp));

test("the count shows a split vote, and a server that voted twice", () => {
  const split = closeUp("tally", "4-split-vote", 4.67);
  expect(split.rows[0]!.cards).toMatchObject([{ value: "2" }, { value: "2" }]);
  expect(split.severity).toBe("warning");
  expect(closeUp("tally", "6-a-vote-is-forgotten", 2.75).below).toBe("n5 voted twice!");
  expect(stamps(closeUp("tally", "6-a-vote-is-saved", 2.75))).toEqual(["wins", undefined]);
});

test("a vote is dashed while it’s in flight, even if its voter has crashed", () => {
  const dashed = (script: string, seconds: number) =>
    closeUp("tally", script, seconds).rows[0]!.cards[0]!.tokens!.flatMap(({ text, state }) =>
      state === "open" ? [text] : [],
    );
  expect(dashed("6-a-vote-is-forgotten", 1.6)).toContain("n5");
  expect(dashed("2-the-vote", 7)).toEqual([]);
});

test("the shortest timer belongs to the next candidate", () => {
  const { bars } = figureOf(play(scenario, "1-heartbeats.txt", 5.4), "timers") as Bars;
  const running = bars.filter(({ state }) => state !== "idle");
  expect(running.toSorted((a, b) => a.value - b.value)[0]!.label).toBe("n5");
});
