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
