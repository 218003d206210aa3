/** Tests the facts behind the pictures at the lesson's decisive moments. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Night } from "../../protocols/client-server/pictures.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["2-request-lost", 2.9, "office", { sold: 0, customers: [{ open: 1 }] }],
  ["3-response-lost", 5, "office", { customers: [{ last: "answered", sold: 2 }] }],
  ["6-one-retry", 603, "rush", { waiting: 181 }],
  ["3-response-lost", 5, "lookup", { customers: [{ last: "answered", sold: 0 }] }],
  ["6-one-retry", 85, "burst", { waiting: 23, hidesTotal: true }],
  ["5-you-hold-back", 4, "office", { customers: [{ last: "gave up", ended: 3_000_000 }] }],
  ["5-you-hold-back", 4, "office", { outage: { kind: "paused", from: 1_200_000, to: 3_600_000 } }],
  ["5-you-pay-twice", 3.55, "office", { waiting: 1, queue: [{ isRetry: true }] }],
  ["5-you-retry", 4, "office", { outage: { kind: "down", from: 500_000, to: 2_500_000 } }],
  ["7-toy-retry", 120, "night", { limit: 8, sale: 0.5, pause: { from: 10, to: 20 } }],
  ["3-response-lost", 5, "rush", { sold: 2, delivered: 1, wasted: 1 }],
  ["7-patient", 603, "rush", { wasted: 0 }],
  ["6-one-retry", 603, "loop", { requests: 2, load: 60 }],
])("%s at %d s: the picture “%s” has the right facts", (run, time, id, facts) => {
  expect(figureOf(play(scenario, `${run}.txt`, time), id)).toMatchObject({ facts });
});

test("a call’s trips include the lost response and the retry", () => {
  const ended = expect.any(Number);
  const trips = [
    { kind: "request", ended },
    { kind: "response", isLost: true },
    { kind: "retry", ended },
    { kind: "response", ended },
  ];
  expect(figureOf(play(scenario, "3-response-lost.txt", 5), "office")).toMatchObject({
    facts: { customers: [{ trips }] },
  });
});

test("every call that timed out was sold a ticket anyway", () => {
  const facts = { calls: expect.not.arrayContaining([expect.objectContaining({ took: null })]) };
  expect(figureOf(play(scenario, "5-late.txt", 161), "late-sales")).toMatchObject({ facts });
});

test("a crash doesn’t undo the tickets that were sold", () => {
  const run = play(scenario, "set load none; at 1s client c1 request; at 9s crash s1", 10);
  expect(figureOf(run, "rush")).toHaveProperty("facts.sold", 1);
});

test("a request’s work starts when it leaves the queue, before its sale is done", () => {
  const figure = figureOf(play(scenario, "5-three-calls.txt", 1.8), "time-spent");
  expect(figure).toHaveProperty("facts.1.started");
  expect(figure).not.toHaveProperty("facts.1.finished");
  expect(figure).not.toHaveProperty("facts.2.started");
});

test.each([
  [40, false],
  [60, true],
  [70, true],
  [81, true],
  [100, true],
])("with retries and a load of %d%%, the toy ends swamped: %s", (load, isSwamped) => {
  const script = readFileSync(new URL("runs/7-toy-retry.txt", import.meta.url), "utf8")
    .split("\n")
    .filter((line) => /^(seed|set|at) /.test(line))
    .join("; ")
    .replace("60%", `${load}%`);
  const { facts } = figureOf(play(scenario, script, 120), "night") as Illustration<Night>;
  expect(facts.waiting > facts.limit).toBe(isSwamped);
});

test.each([10, 40, 45, 50, 55, 60, 70, 80, 90, 100, 125, 150])(
  "at %d percent load, both of the toy’s charts have the same scale, and the queue fits",
  (load) => {
    const [top, bottom] = ["on", "off"].map((retry) => {
      const script = `seed 91; set load ${load}%; rule retry ${retry}; at 10s pause s1; at 20s resume s1`;
      return (figureOf(play(scenario, script, 120), "night") as Illustration<Night>).facts;
    }) as [Night, Night];
    expect(top.most).toBe(bottom.most);
    expect(top.waiting).toBeLessThanOrEqual(top.most);
  },
);

test("the queue’s chart doesn’t dip when the pause ends", () => {
  const run = play(scenario, "7-toy-retry.txt", 30);
  const { facts } = figureOf(run, "night") as Illustration<Night>;
  const totals = facts.seconds.map(([first, retries]) => first + retries);
  expect(totals[20]).toBeGreaterThan(totals[19]! / 2);
});
