import { expect, test } from "vitest";
import type { Figure } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

type Timelines = Extract<Figure, { type: "times" }>;

test("the chart keeps expired promises, and marks the gap or overlap between two leaders", () => {
  const texts = (script: string, seconds: number) =>
    (figureOf(play(scenario, `${script}.txt`, seconds), "lease") as Timelines).lines.map(
      ({ spans }) => spans.map(({ text }) => text),
    );
  expect(texts("6-a-promise", 8.14)).toEqual([
    ["lease: 1.6 s", "outage: 2.1 s"],
    ["won’t vote: 3 s"],
    ["won’t vote: 3 s", "no lease"],
  ]);
  expect(texts("7-a-slow-clock", 7.8)[0]).toContain("overlap!");
});

test("the new leader’s bar starts where the gap ends", () => {
  const { lines } = figureOf(play(scenario, "7-a-margin.txt", 8.45), "lease") as Timelines;
  const [gap, lease] = [lines[0]!.spans.at(-1)!, lines[1]!.spans.at(-1)!];
  expect([gap.text, lease.text]).toEqual(["outage: 1 s", "lease"]);
  expect(lease.from - gap.to!).toBeLessThan(50_000);
});

test("a slow clock’s lease is labeled with its real length", () => {
  const { lines } = figureOf(play(scenario, "7-a-slow-clock.txt", 7.6), "lease") as Timelines;
  expect(lines[0]!.spans[0]!.text).toBe("lease: 4.3 s (clock at 70%)");
});
