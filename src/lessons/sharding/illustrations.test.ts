/** Tests the pictures' facts at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Crowd, Hall, Lobby, Sorting } from "../../protocols/sharding/crowds.ts";
import type { Depot, Indexes } from "../../protocols/sharding/depot.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const factsAt = <Facts>(run: string, seconds: number, id: string) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration<Facts>).facts;

test.each([
  ["4-no-fence", "Rome"],
  ["4-fence", "Lima"],
])("in %s, the panda is in Lima and its dinner goes to %s", (run, dinner) => {
  expect(factsAt<Depot>(run, 2.7, "handover").panda).toEqual({
    city: "Lima",
    isSaved: true,
    dinner,
  });
});

test("the hot range is the first four bars", () => {
  const { bars, counters } = factsAt<Crowd>("2-hot-range", 2.11, "crowd");
  expect(bars.flatMap(({ percent }, i) => (percent > 10 ? [i] : []))).toEqual([0, 1, 2, 3]);
  expect(counters[0]!.percent).toBe(71);
});

test.each([
  ["two-moves", "hot-range", 35],
  ["first-storm", "hot-range", 45],
  ["busy-week", "hot-range", 38],
  ["busy-week", "salted", 40],
  ["on-tv", "hot-key", 50],
  ["on-tv", "salted", 50],
  ["busy-week", "even", undefined],
])("in %s, the limit for %s traffic is %s", (id, traffic, limit) => {
  const run = play(scenario, `set workload off; set traffic ${traffic}`, 2.11);
  expect((figureOf(run, id) as Illustration<Crowd>).facts.limit).toBe(limit);
});

test.each([
  ["6-scan", 1],
  ["6-scan-hashed", 4],
])("%s asks %i shards", (run, count) => {
  const { parcels } = factsAt<Sorting>(run, 1.085, "scan");
  expect(new Set(parcels.map(({ owner }) => owner)).size).toBe(count);
});

test.each([
  ["2-hot-range", 2.11, "storm"],
  ["8-move-the-panda", 6.11, "panda"],
])("in %s, the shares add up to 100, and the crowd has a cause", (run, seconds, expected) => {
  const { counters, cause } = factsAt<Crowd>(run, seconds, "crowd");
  expect(counters.reduce((total, { percent }) => total + percent, 0)).toBe(100);
  expect(cause).toBe(expected);
});

test("the chart follows the newest package as its number rises", () => {
  const newest = [2.11, 5.11].map((at) => factsAt<Crowd>("5-newest", at, "crowd").newest);
  expect(newest).toEqual([799, 859]);
});

test("the global index lists every package in Rome on one shard", () => {
  const { counters } = factsAt<Indexes>("6-cities", 6.9, "global-index");
  expect(counters[2]!.list).toEqual({ city: "Rome", keys: ["20", "420", "900"] });
});

test("when the panda’s shard is full, the other nine are about half busy", () => {
  for (const { hasPanda, load } of factsAt<Hall>("7-ten-shards", 10.5, "hall").shards)
    expect(Math.abs(load - (hasPanda ? 1 : 0.5))).toBeLessThan(0.1);
});

test("salting puts the panda on ten different shards", () => {
  expect(
    factsAt<Hall>("8-one-key", 8.5, "hall").shards.filter(({ hasPanda }) => hasPanda),
  ).toHaveLength(10);
});

test("the lab's picture has no crowds once the website stops sending reads", () => {
  const lobbyAt = (seconds: number) =>
    figureOf(play(scenario, "at 1.5s crash web", seconds), "lobby");
  expect(lobbyAt(1.4)).toMatchObject({ facts: { counters: [{ isHot: true }, {}, {}, {}] } });
  expect(lobbyAt(5)).toMatchObject({ facts: { counters: [{ percent: 0 }, {}, {}, {}] } });
});

test("refused readers stay at the old owner until they’re redirected", () => {
  const { counters } = factsAt<Crowd>("5-newest", 4.3, "crowd");
  expect(counters.map(({ percent }) => percent)).toEqual([0, 0, 0, 100]);
});

test("the hot key’s share doesn’t drop until the first salted reads", () => {
  expect(factsAt<Hall>("8-one-key", 5.8, "hall").busiest.hot).toBeCloseTo(10);
});

test("flying the panda to Lima would touch three shards", () => {
  const { destination, city, counters } = factsAt<Indexes>("6-cities", 6.9, "index-write");
  expect([counters[0]!.list?.city, counters[2]!.list?.city]).toEqual([destination, city]);
  expect(counters[1]!.rows).toContainEqual(expect.objectContaining({ key: "420", city }));
});

test.each([
  ["4-no-fence", true],
  ["4-fence", false],
])("the title of %s says whether the fence is missing", (run, isBug) => {
  const { title } = figureOf(play(scenario, `${run}.txt`, 2.4), "handover") as Illustration<Depot>;
  expect(title.startsWith("Bug: no fence")).toBe(isBug);
});

test.each([2.11, 7.11])("at %d s, each shard’s bars add up to its percentage", (seconds) => {
  const { bars, counters } = factsAt<Crowd>("8-you-are-on-call", seconds, "on-tv");
  for (const { id, percent } of counters) {
    const own = bars.filter(({ owner }) => owner === id);
    expect(Math.abs(own.reduce((total, bar) => total + bar.percent, -percent))).toBeLessThan(1);
  }
});

test("the lab’s picture counts the same reads as the lesson’s", () => {
  const percentsIn = (id: string) =>
    factsAt<Crowd | Lobby>("2-hot-range", 6.5, id).counters.map(({ percent }) => percent);
  expect(percentsIn("lobby")).toEqual(percentsIn("crowd"));
});
