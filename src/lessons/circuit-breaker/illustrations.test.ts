/** Tests the facts that the pictures of the store draw at the lesson's decisive moments. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Store } from "../../protocols/circuit-breaker/store.ts";
import type { Totals } from "../../protocols/circuit-breaker/totals.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["2-four-attempts", 13.05, "tries.length", 4],
  ["1-a-lost-request", 2, "clients.0.isRetrying", false],
  ["1-a-lost-request", 3.2, "clients.0.isRetrying", true],
  ["3-the-storm", 11.99, "clients.0.endings.2.serial", 21],
  ["3-the-storm", 10, "past.8.peak", 50],
  ["3-the-storm", 18, "queued", 187],
  ["3-the-storm", 18, "rates.served", 0],
  ["5-the-breaker-opens", 8.7, "clients.2.breaker", "open"],
  ["6-one-may-try", 10.13, "clients.0.breaker", "halfOpen"],
  ["7-all-at-once", 3.13, "herd.slots.length", 9],
])("%s at %d s has the right %s", (run, time, path, value) => {
  const figure = figureOf(play(scenario, `${run}.txt`, time), "store");
  expect(figure).toHaveProperty(`facts.${path}`, value);
});

test("the queue’s chart follows a long run, and an old restart doesn’t replace it", () => {
  const script =
    "set load 30%; rule breaker off; at 2s crash s1; at 3s restart s1; at 38s set workload off";
  expect(figureOf(play(scenario, script, 40.9), "store")).toMatchObject({
    facts: { since: 8, herd: null, isBusy: true },
  });
});

test.each([
  ["8-without-them", { served: 101, failed: 1 }],
  ["8-lazy-retry-budget", { served: 75, failed: 30 }],
])("the totals of %s count every client’s requests", (run, facts) => {
  expect(figureOf(play(scenario, `${run}.txt`, 20), "totals")).toMatchObject({ facts });
});

test("both stores get the same requests, so only unfinished ones make their totals differ", () => {
  const [plain, guarded] = ["8-without-them", "8-lazy-retry-budget"].map((name) => {
    const run = play(scenario, `${name}.txt`, 20);
    const { served, failed } = (figureOf(run, "totals") as Illustration<Totals>).facts;
    const { clients } = (figureOf(run, "store") as Illustration<Store>).facts;
    return clients.reduce((sum, { waiting }) => sum + waiting, served + failed);
  });
  expect(plain).toBe(guarded);
});

test.each([
  ["500ms", { failedTrials: 3 }],
  ["10s", { failedTrials: 0, needless: 0 }],
  ["15s", { failedTrials: 0, needless: 9 }],
])("an open time of %s has its own cost", (openTime, facts) => {
  const script = readFileSync(new URL("runs/6-open-time.txt", import.meta.url), "utf8");
  const run = play(scenario, script.replace("seed 1", `seed 1\nset open-time ${openTime}`), 24);
  expect(figureOf(run, "outage")).toMatchObject({ facts });
});

test("the storefront shows one client, but the whole queue", () => {
  expect(figureOf(play(scenario, "3-the-storm.txt", 18), "storefront")).toMatchObject({
    facts: { clients: [{ id: "c1" }], queued: 187 },
  });
});

test("an open breaker’s tally still shows the ten attempts that opened it", () => {
  expect(figureOf(play(scenario, "5-the-breaker-opens.txt", 8.12), "tally")).toMatchObject({
    facts: { record: [true, true, true, false, false, false, true, false, true, false] },
  });
});

test("the scoreboard tells a slow error from a quick one", () => {
  const totalAt = (name: string, time: number) =>
    (figureOf(play(scenario, name, time), "store") as Illustration<Store>).facts.results.total;
  expect(totalAt("2-four-attempts.txt", 13)).toEqual({ page: 0, quickError: 0, slowError: 1 });
  expect(totalAt("5-the-breaker-opens.txt", 8.7).quickError).toBeGreaterThan(0);
});

test("the scoreboard agrees with the final challenge’s checks", () => {
  const resultsOf = (plan: string) => {
    const run = play(scenario, `seed 4; set load 60%; set retries 2; ${plan}`, 20);
    return (figureOf(run, "store") as Illustration<Store>).facts.results;
  };
  const slowdown = "rule breaker off; at 2s set speed 25%; at 9s set speed 100%";
  expect(resultsOf(`rule retry-budget off; ${slowdown}`).total.page).toBe(23);
  expect(resultsOf(slowdown).total.page).toBe(61);
  const afterFreeze = (openTime: string) =>
    resultsOf(`set open-time ${openTime}; at 2s pause s1; at 9s resume s1`);
  const pages = ["500ms", "2s", "5s"].map((openTime) => afterFreeze(openTime).total.page);
  expect(pages).toEqual([92, 95, 56]);
  const averageWait = (openTime: string) => {
    const { total, waited } = afterFreeze(openTime);
    return waited / 1e6 / (total.page + total.quickError + total.slowError);
  };
  expect(averageWait("500ms")).toBeCloseTo(0.65);
  expect(averageWait("2s")).toBeCloseTo(0.61);
  expect(averageWait("5s")).toBeCloseTo(0.55);
});
