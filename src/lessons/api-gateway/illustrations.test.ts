/** Tests the facts that the picture of the theater draws at the lesson's decisive moments. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["2-wrong-key", 1.5, "visits.eve.status", "401"],
  ["3-no-limit", 3.5, "visits.alice.status", "504"],
  ["4-boundary", 60.5, "bursts.1.count", 100],
  ["5-bucket", 2.7, "gates.0.isShut", true],
  ["5-bucket", 2.7, "gates.0.left.bot", 3],
  ["7-two", 2.2, "gates.1.forwarded", 100],
])("%s at %d s has the right %s", (run, time, path, value) => {
  const figure = figureOf(play(scenario, `${run}.txt`, time), "theater");
  expect(figure).toHaveProperty(`facts.${path}`, value);
});

test.each([
  ["seed 1", 20, "booths.2.id", "films2"],
  ["set limit 3", 5, "visits.bot.status", "429"],
  ["set limit 3; at 5s set bot 0", 15, "throttled", 0],
  ["set canary 10%; at 1s crash g1", 2, "canary", null],
])("the lab’s picture of “%s” at %d s has the right %s", (script, time, path, value) => {
  expect(figureOf(play(scenario, script, time), "lobby")).toHaveProperty(`facts.${path}`, value);
});

test("the lab has no picture with two gateways", () => {
  expect(figureOf(play(scenario, "set gateways 2", 1), "lobby")).toBeNull();
});

test("the comparison of buckets has Alice’s first four requests and the run’s rate", () => {
  expect(figureOf(play(scenario, "5-bucket.txt", 42.1), "leaky")).toHaveProperty("facts", {
    arrivals: [
      { at: 1.1, isForwarded: true },
      { at: 1.6, isForwarded: true },
      { at: 2.1, isForwarded: true },
      { at: 2.6, isForwarded: false },
    ],
    interval: 20,
  });
  expect(figureOf(play(scenario, "set limit 100; set workload off", 1), "leaky")).toHaveProperty(
    "facts",
    { arrivals: [], interval: 0.6 },
  );
});

test("there is no comparison of buckets without a token bucket", () => {
  expect(figureOf(play(scenario, "set limiter window", 1), "leaky")).toBeNull();
});

test("a request counts as forwarded only once it has reached the gateway", () => {
  const [before, after] = [1.55, 1.65].map((time) =>
    figureOf(play(scenario, "1-routes.txt", time), "theater"),
  );
  expect(before).not.toHaveProperty("facts.visits.alice.forwardedAt");
  expect(after).toHaveProperty("facts.visits.alice.forwardedAt", 1_600_000);
});

test("the opening card's theater has no guard, so its puzzle can't be solved early", () => {
  const run = play(scenario, "1-routes.txt", 0.95);
  expect(figureOf(run, "unguarded")).toHaveProperty("facts.hasGuard", false);
  expect(figureOf(run, "doors")).toHaveProperty("facts.hasGuard", true);
});
