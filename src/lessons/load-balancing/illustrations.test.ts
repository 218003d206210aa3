/** Tests the facts behind the pictures at the lesson's decisive moments. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Store } from "../../protocols/load-balancing/pictures.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["1-in-turn", 2.8, "store", "counters.0.line", ["Gus", "Priya"]],
  ["4-two-choices", 10, "store", "counters.2.seen", 1],
  ["4-two-choices", 10, "store", "counters.3.seen", 3],
  ["1-in-turn", 2.8, "store", "load", 0],
  ["5-nearly-full", 1, "store", "load", 0.5],
  ["6-a-crash", 2.4, "store", "counters.1.open", ["Hana"]],
  ["6-a-crash", 2.55, "store", "counters.1.isOut", true],
  ["8-you-forget-hana", 17.3, "store", "gaveUp", 1],
  ["7-only-paused", 4.1, "bill", "charges", ["s2", "s1"]],
  ["7-only-paused", 4.1, "bill", "payer", "Gus"],
])("%s at %d s: the picture “%s” has the right %s", (run, time, id, path, value) => {
  expect(figureOf(play(scenario, `${run}.txt`, time), id)).toHaveProperty(`facts.${path}`, value);
});

test("the chart follows the slow server’s line from the switch to the present", () => {
  const figure = figureOf(play(scenario, "3-a-slow-server.txt", 10.3), "backlog");
  const { backlog = [], counters } = (figure as Illustration<Store>).facts;
  const since = backlog.filter(({ algorithm }) => algorithm === "least-connections");
  expect(backlog[0]!.algorithm).toBe("round-robin");
  expect(since.map(({ length }) => length)).toEqual([8, 7, 6, 5]);
  expect(counters[0]!.length).toBe(5);
});

test("there is no picture if it would leave out servers", () => {
  expect(figureOf(play(scenario, "set servers 10", 1), "store")).toBeNull();
});

test("in steady traffic, only a payment that is charged twice gets a bill", () => {
  const script = [
    "set workload on",
    "set algorithm round-robin",
    "set load 40%",
    "rule health-check on",
    "rule redispatch on",
    "at 3s pause s3",
    "at 5.5s resume s3",
  ].join("\n");
  const billAt = (time: number) => figureOf(play(scenario, script, time), "bill");
  expect(billAt(5.4)).not.toHaveProperty("facts.charges");
  expect(billAt(9)).toHaveProperty("facts.charges", expect.arrayContaining(["s3"]));
  expect(billAt(9)).toHaveProperty("facts.charges.length", 2);
});
