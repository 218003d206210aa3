/** Tests the facts that the illustrations draw at the lesson's decisive moments. */
import { expect, test } from "vitest";
import type { Crowd, Lifetimes } from "../../protocols/caching/metrics.ts";
import { readPlots } from "../../sdk/view/read-metrics.ts";
import { figureOf, metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["3-an-old-value-comes-late", 1.08, "cafeteria", "answers.0.dish", "soup"],
  ["3-an-old-value-comes-late", 1.15, "story", "3.verdict", "stale"],
  ["1-a-miss-and-a-hit", 1.05, "route", "answers.0.until", 1_090_000],
  ["3-an-old-value-comes-late", 1.15, "numbered", "order.length", 4],
  ["4-a-lease", 1.015, "cafeteria", "kiosks.0.granted", 1],
  ["4-a-lease", 1.08, "cafeteria", "kiosks.0.lease", 1],
  ["4-a-lease", 1.08, "cafeteria", "validFrom", 2],
  ["4-a-lease", 1.115, "story", "3.verdict", "refused"],
  ["4-a-lease", 1.115, "cafeteria", "refused.lease", 1],
  ["9-write-back", 1.4, "cafeteria", "isWiped", true],
  ["9-write-back", 1.52, "cafeteria", "kiosks.0.isLost", true],
  ["9-write-through", 1.52, "cafeteria", "kiosks.0.isLost", false],
  ["9-write-back", 1.52, "cafeteria", "kiosks.1.isOld", true],
  ["9-write-through", 1.52, "cafeteria", "kiosks.1.isOld", false],
  ["3-an-old-value-comes-late", 1.15, "cafeteria", "kiosks.0.isOld", false],
  ["1-a-miss-and-a-hit", 1.15, "route", "route.4.type", "Set"],
  ["9-write-back", 1.52, "story", "0.menu", "soup"],
  ["9-write-through", 1.52, "story", "0.copy", "spaghetti"],
  ["9-write-back", 1.505, "crash-strip", "kiosks.1.dish", "soup"],
  ["9-write-through", 1.505, "crash-strip", "kiosks.1.dish", "spaghetti"],
  ["9-write-through", 1.505, "crash-strip", "isWiped", true],
  ["9-write-back", 1, "cafeteria", "policy", "write-back"],
  ["6-you-are-the-cache", 1, "cafeteria", "onMiss", "lease"],
  ["5-a-stampede", 1, "crowd", "onMiss", "query"],
  ["1-challenge", 1.5, "orders", "queries", 1],
  ["6-single-flight", 1.5, "crowd", "queries", 1],
  ["6-single-flight", 1.5, "rush", "queries", 2],
])("%s at %d s: “%s” has the right %s", (run, time, id, path, value) => {
  expect(figureOf(play(scenario, `${run}.txt`, time), id)).toHaveProperty(`facts.${path}`, value);
});

const WRITE = "set workload off; at 1s client w1 write menu pizza";

test.each([
  [`${WRITE}; at 1.001s crash db`, 4.5, "kiosks.0.doing", "timed out"],
  [
    `set policy write-back; ${WRITE}; at 1.1s client w2 write menu tacos`,
    3,
    "kiosks.0.isLost",
    false,
  ],
  [
    "set workload off; at 1s client w1 read menu; at 2s crash cache; at 3s restart cache",
    4,
    "validFrom",
    2,
  ],
])("after “%s,” at %d s, the cafeteria has the right %s", (script, time, path, value) => {
  expect(figureOf(play(scenario, script, time), "cafeteria")).toHaveProperty(
    `facts.${path}`,
    value,
  );
});

test("there is no cafeteria if it would leave out web servers", () => {
  expect(figureOf(play(scenario, "set servers 4", 0), "cafeteria")).toBeNull();
});

test.each([
  ["6-single-flight", 1.08, false],
  ["6-single-flight", 1.15, false],
  ["6-single-flight", 1.26, true],
  ["5-a-stampede", 1.26, false],
])("%s at %d s: readers waited and then got a hit (%s)", (run, time, expected) => {
  const { facts } = figureOf(play(scenario, `${run}.txt`, time), "crowd") as { facts: Crowd };
  expect(facts.served.includes(true)).toBe(expected);
});

test("the stampede’s chart and picture count the same queries", () => {
  const run = play(scenario, "5-a-stampede.txt", 1.14);
  const plot = readPlots(scenario, run.world).find(({ id }) => id === "queries-sent");
  expect(plot!.series[0]!.points.at(-1)![1]).toBe(39);
  expect(figureOf(run, "crowd")).toHaveProperty("facts.queries", 39);
});

test.each([
  [1.08, 0],
  [1.21, 100],
])("at %d s, the expiration has caused %d queries, not counting the warm-up", (time, queries) => {
  const run = play(scenario, "5-a-stampede.txt", time);
  expect(metricValueOf(run, "queries").value).toBe(queries);
  expect(figureOf(run, "crowd")).toHaveProperty("facts.queries", queries);
});

test.each([3, 4, 5, 6])("the toy's limits are met from about 4 to 5 s (TTL %d s)", (ttl) => {
  const script = `seed 1; set ttl ${ttl}; set writes 0; rule invalidate-after-write off; at 1.4s client w2 write menu spaghetti`;
  const { facts } = figureOf(play(scenario, script, 20), "lifetimes") as { facts: Lifetimes };
  expect(facts.wrong <= 40 && facts.asked.length <= 5).toBe(ttl === 4 || ttl === 5);
});
