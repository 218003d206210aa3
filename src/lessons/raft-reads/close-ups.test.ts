import { expect, test } from "vitest";
import type { Cards, Figure } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

type Timelines = Extract<Figure, { type: "times" }>;

const closeUp = (id: string, script: string, seconds: number) =>
  figureOf(play(scenario, `${script}.txt`, seconds), id) as Cards;
const stamps = ({ rows }: Cards) => rows.flatMap(({ cards }) => cards.map((card) => card?.stamp));

test("a leader answers once a majority confirms it, and a deposed one keeps waiting", () => {
  expect(closeUp("checklist", "3-do-i-still-lead", 4.436).rows[0]!.cards).toMatchObject([
    { stamp: "known" },
    { stamp: "2 of 3" },
    { value: "Oslo" },
  ]);
  expect(stamps(closeUp("checklist", "4-no-answer", 7.865))).toEqual([
    "known",
    "1 of 3",
    "waiting",
  ]);
});

test("a leader that doesn’t check with its followers claims no confirmations", () => {
  expect(stamps(closeUp("checklist", "2-a-leader-too-many", 7.9))[1]).toBe("skipped");
});

test("an answer that skipped the check is marked as unchecked", () => {
  expect(closeUp("checklist", "2-a-leader-too-many", 7.9).rows[0]!.cards[2]).toMatchObject({
    value: "Rome",
    severity: "warning",
    stamp: "unchecked",
  });
});

test("a new leader has no read index until its no-op is committed", () => {
  expect(stamps(closeUp("checklist", "5-a-new-leader", 7.9))[0]).toBe("not yet");
});

test("the chart keeps expired promises, and marks the gap or overlap between two leaders", () => {
  const texts = (script: string, seconds: number) =>
    (figureOf(play(scenario, `${script}.txt`, seconds), "lease") as Timelines).lines.map(
      ({ spans }) => spans.map(({ text }) => text),
    );
  expect(texts("6-a-promise", 8.14)).toEqual([
    ["lease: 1.6 s", "safe gap: 2.1 s"],
    ["won’t vote: 3 s"],
    ["won’t vote: 3 s", "no lease"],
  ]);
  expect(texts("7-a-slow-clock", 7.8)[0]).toContain("overlap!");
});

test("the new leader’s bar starts where the gap ends", () => {
  const { lines } = figureOf(play(scenario, "7-a-margin.txt", 8.45), "lease") as Timelines;
  const [gap, lease] = [lines[0]!.spans.at(-1)!, lines[1]!.spans.at(-1)!];
  expect([gap.text, lease.text]).toEqual(["safe gap: 1 s", "lease"]);
  expect(lease.from - gap.to!).toBeLessThan(50_000);
});

test("only the slow clock is marked", () => {
  expect(stamps(closeUp("clock-speeds", "7-a-slow-clock", 4.2))).toEqual([
    "slow",
    undefined,
    undefined,
  ]);
});

test("a new leader’s last two entries are dashed until its no-op is committed", () => {
  const dashed = (seconds: number) => {
    const figure = figureOf(play(scenario, "5-a-new-leader.txt", seconds), "logs");
    const { rows } = figure as Extract<Figure, { type: "table" }>;
    return rows[1]!.cells.filter((cell) => cell?.state === "open").map((cell) => cell!.text);
  };
  expect([dashed(7.9), dashed(8.1)]).toEqual([["Oslo", "no-op"], []]);
});

test("a slow clock’s lease is labeled with its real length", () => {
  const { lines } = figureOf(play(scenario, "7-a-slow-clock.txt", 7.6), "lease") as Timelines;
  expect(lines[0]!.spans[0]!.text).toBe("lease: 4.3 s (clock at 70%)");
});
