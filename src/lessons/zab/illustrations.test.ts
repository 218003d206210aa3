import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { BoxOffice } from "../../protocols/zab/box-office.ts";
import { figureOf, metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const factsOf = <Facts>(id: string, script: string, seconds: number) =>
  (figureOf(play(scenario, `${script}.txt`, seconds), id) as Illustration<Facts>).facts;
const office = (script: string, seconds: number) =>
  factsOf<BoxOffice>("box-office", script, seconds);

test("the front row shows a skipped seat and a seat that was sold twice", () => {
  expect(office("1-gaps-allowed", 3.97).seats[0]).toEqual({ owners: [], isSkipped: true });
  expect(office("4-own-history", 4.02).seats[0]!.owners).toEqual(["c1", "c2"]);
});

test("a lost proposal leaves a gap only if gaps are allowed", () => {
  expect(office("1-gaps-allowed", 1.15).booths[1]!.gaps).toEqual([1]);
  expect(office("3-no-gap", 1.15).booths[1]).toMatchObject({
    gaps: [],
    sales: [{ state: "lost" }, { state: "refused" }],
  });
});

test("a takeover goes through three phases, unless one is turned off", () => {
  expect(factsOf<BoxOffice>("takeover", "4-discovery", 3.3).phases).toEqual([
    "done",
    "now",
    "next",
  ]);
  expect(factsOf<BoxOffice>("takeover", "5-no-sync", 3.98).phases).toEqual([
    "done",
    "skipped",
    "now",
  ]);
});

test("discovery starts when the candidate asks around", () => {
  expect(factsOf<BoxOffice>("takeover", "4-discovery", 2.9).phases?.[0]).toBe("now");
});

test("only C both stores Alice’s sale and has joined epoch 2", () => {
  expect(factsOf<BoxOffice>("majorities", "4-discovery", 3.2).booths).toMatchObject([
    { last: 1, promised: 1 },
    { last: 0, promised: 2 },
    { last: 1, promised: 2 },
  ]);
});

test("the toy has more gaps when more messages are lost", () => {
  const lines = readFileSync(new URL("runs/3-toy-gaps.txt", import.meta.url), "utf8")
    .split("\n")
    .filter((line) => /^(seed|set|rule|latency|at) /.test(line));
  const gapsAt = (loss: number) =>
    metricValueOf(play(scenario, lines.join("; ").replace("loss 5%", `loss ${loss}%`), 3.1), "gaps")
      .value;
  expect([0, 5, 10, 15, 20, 30].map(gapsAt)).toEqual([0, 1, 2, 2, 3, 3]);
});

test("the lab’s box office follows the latest sales", () => {
  const { first, booths, seats } = (
    figureOf(play(scenario, "seed 1", 20), "latest-sales") as Illustration<BoxOffice>
  ).facts;
  expect(first).toBeGreaterThan(10);
  expect(seats[0]!.owners).toHaveLength(1);
  for (const { sales, skipped } of booths) expect([sales[0]!.seat, skipped]).toEqual([first, 0]);
});

test("a booth shows the sale that it discarded for a new leader’s history", () => {
  expect(office("4-own-history", 4.02).booths.map(({ discarded }) => discarded)).toEqual([
    [],
    [],
    ["1:1"],
  ]);
});

test("Alice’s retry gets seat 3 after a gap, and seat 1 with Zab", () => {
  expect(factsOf<BoxOffice>("showtime", "1-gaps-allowed", 4.9).seats[2]!.owners).toEqual(["c1"]);
  expect(factsOf<BoxOffice>("showtime", "3-no-gap", 4.9).seats[0]!.owners).toEqual(["c1"]);
});

test.each([
  ["3-no-gap", "Real Zab: every rule is on"],
  ["1-gaps-allowed", "Bug: followers allow gaps"],
  ["4-own-history", "Bug: the new leader ignores other histories"],
  ["5-no-sync", "Bug: the new leader doesn’t share its history"],
])("the title of %s names its version", (script, title) => {
  expect(figureOf(play(scenario, `${script}.txt`, 3.9), "version")).toMatchObject({ title });
});

test("the picture knows when a new leader keeps its history to itself", () => {
  expect(office("5-sync", 3.9).sharesHistory).toBe(true);
  expect(office("5-no-sync", 3.9).sharesHistory).toBe(false);
});

test("the first scene’s picture has no zxids", () => {
  expect(factsOf<BoxOffice>("plain-office", "1-gaps-allowed", 1.15).booths[1]).toMatchObject({
    gaps: [1],
    sales: [{ seat: 2, zxid: "" }],
  });
});
