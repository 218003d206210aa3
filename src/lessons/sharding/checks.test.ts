/** The lesson’s checks and metrics under faults and overload. */
import { expect, test } from "vitest";
import { MILLISECOND } from "#sdk";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const UNBALANCED = "set balancer off; set workload off";

test("a hot shard gets no help while the target of its move is down", () => {
  const script = "at 2.9s crash s4; at 12s restart s4";
  const result = resultOf(play(scenario, script, 11), "hot-shard-relieved");
  expect(result).toMatchObject({ verdict: "violated", guaranteed: false });
  expect(result.expert).toContain("s4 is down");
  expect(resultOf(play(scenario, script, 18), "hot-shard-relieved").verdict).toBe("holds");
});

test.each([
  ["set balancer off", "the balancer is off"],
  ["at 1s crash dir", "dir is down"],
  ["at 1s cut s1>dir", "the link from s1 to dir is cut"],
])("help for a hot shard isn’t checked after “%s”", (script, reason) => {
  expect(resultOf(play(scenario, script, 4), "hot-shard-relieved").reason).toBe(reason);
});

test("a wiped shard has lost its writes, even if no one reads them", () => {
  const script = `${UNBALANCED}; at 1s client c1 write 20 a; at 2s crash s1; at 3s restart s1 wiped`;
  expect(resultOf(play(scenario, script, 4), "no-write-lost").verdict).toBe("unknown");
});

test.each([
  ["s1", 30],
  ["s2", 90],
])("crashing %s lowers the capacity", (shard, answered) => {
  const healthy = play(scenario, UNBALANCED, 12);
  const crashed = play(scenario, `${UNBALANCED}; at 1s crash ${shard}`, 12);
  expect(metricValueOf(healthy, "capacity").value).toBe(1.4);
  expect(metricValueOf(crashed, "capacity").value).toBeLessThan(1.4);
  expect(metricValueOf(crashed, "busiest").value).toBe(metricValueOf(healthy, "busiest").value);
  expect(metricValueOf(crashed, "answered").value).toBeCloseTo(answered, -0.7);
  expect(metricValueOf(crashed, "slowest").value).toBe(3_000);
});

test("a hot shard is slow, and a client waits in its queue", () => {
  const latencyOf = (key: number) =>
    play(scenario, `${UNBALANCED}; latency all 10ms; at 1s client c1 read ${key}`, 2).world.counters
      .latency;
  expect(latencyOf(20)).toBeGreaterThan(latencyOf(900) + 50 * MILLISECOND);
});

test("an overloaded shard serves as many reads as it can and sheds the rest", () => {
  const run = play(
    scenario,
    `${UNBALANCED}; latency all 10ms; set traffic newest; set speed 100`,
    8.5,
  );
  expect(metricValueOf(run, "answered").value).toBe(25);
});

test("the formula takes any shard count and share, but no fault", () => {
  const script = `${UNBALANCED}; set traffic hot-key; set shards 16; set hot-share 20%`;
  expect(figureOf(play(scenario, script, 3), "capacity")).toMatchObject({
    rows: [{ cells: [{}, { text: "25.0%" }] }, {}, {}],
  });
  expect(
    figureOf(play(scenario, `${script}; at 1s crash s2; at 2s restart s2`, 3), "capacity"),
  ).toMatchObject({
    columns: ["measured"],
    note: expect.stringContaining("s2 is down"),
  });
});

test("a client that has cached its shard must be served without the directory", () => {
  const run = play(scenario, "set balancer off; at 5s crash dir", 15);
  expect(resultOf(run, "clients-served").verdict).toBe("holds");
});

test("the visitors’ reads go unanswered after a crash, but not during a move", () => {
  const unanswered = (script: string) =>
    metricValueOf(play(scenario, script, 8), "unanswered").value;
  expect(unanswered("seed 1")).toBe(0);
  expect(unanswered("at 1s crash s2")).toBeGreaterThanOrEqual(1);
});
