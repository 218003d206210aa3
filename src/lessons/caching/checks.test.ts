/** The lesson’s checks and metrics under faults. */
import { expect, test } from "vitest";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("an acknowledged write that the database loses violates durability, outside the model", () => {
  const script =
    "set workload off; at 1s client w1 write menu Oslo; at 2s crash db; at 2.1s restart db";
  expect(resultOf(play(scenario, script, 3), "durable").verdict).toBe("holds");
  const result = resultOf(play(scenario, `${script} wiped`, 3), "durable");
  expect(result).toMatchObject({ verdict: "unknown", guaranteed: false });
  expect(result.expert).toContain("db’s disk was wiped");
});

test("a read that misses an acknowledged write is stale with write-back, too", () => {
  const verdictOf = (script: string) =>
    resultOf(play(scenario, script, 4), "no-stale-reads").verdict;
  expect(verdictOf("9-write-back.txt")).toBe("violated");
  expect(verdictOf("set policy write-back; set writes 50")).toBe("holds");
});

test.each([
  ["3-an-old-value-comes-late.txt", "w2", "stale"],
  ["4-a-lease.txt", "w3", null],
  ["9-write-back.txt", "w2", "stale"],
  ["9-write-through.txt", "w2", null],
])("%s marks the read of %s as %s", (script, id, word) => {
  expect(play(scenario, script, 2).world.node(id).annotation).toBe(word);
});

test.each([
  ["before the flush", "at 1.2s crash cache", [{ client: "w1", op: 1, note: "lost" }]],
  ["while the flush is in flight", "at 1.515s crash cache", []],
  ["after the flush", "at 1.6s crash cache", []],
])("a write-back cache that crashes %s marks only what it lost", (_, crash, wrongAnswers) => {
  const setup = "set policy write-back; set workload off; latency all 10ms";
  const run = play(scenario, `${setup}; at 1s client w1 write menu tacos; ${crash}`, 2);
  expect(metricValueOf(run, "lost-writes")).toMatchObject({
    value: wrongAnswers.length,
    wrongAnswers,
  });
});

test.each(["crash cache", "crash db"])("reads count against the hit ratio after “%s”", (fault) => {
  const run = play(scenario, `set writes 0; set ttl 1; at 2s ${fault}`, 15);
  expect(metricValueOf(run, "hits").value).toBe(0);
  expect(figureOf(run, "hits")).toHaveProperty("below", expect.not.stringMatching(/^Formula/));
});

test.each([
  ["set writes 2.5", "some requests are writes"],
  ["set writes 0; latency all 30ms", "delay"],
  ["set writes 0; at 1s cut w1-cache; at 2s heal", "is cut"],
])("the formulas are left out after “%s”", (script, reason) => {
  const run = play(scenario, script, 3);
  for (const id of ["hits", "herd"])
    expect(figureOf(run, id)).toHaveProperty("below", expect.stringContaining(reason));
});

test.each([
  ["7-ten-seconds.txt", "hits"],
  ["5-a-stampede.txt", "herd"],
])("%s shows its formula", (script, id) => {
  expect(figureOf(play(scenario, script, 1.3), id)).toMatchObject({
    below: expect.stringMatching(/^Formula: \d/),
  });
});

test("reads must be served without the cache", () => {
  const run = play(scenario, "set writes 0; at 1s crash cache", 6);
  expect(resultOf(run, "clients-served").verdict).toBe("holds");
});
