/** Caches as they run here, counted against the formulas. */
import { expect, test } from "vitest";
import { SECOND, type Micros } from "#sdk";
import { emptyScript } from "../../sim/intervention.ts";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { hitShare, readsPerSecond, REFILL, stampede } from "../../protocols/caching/metrics.ts";
import { scenario } from "./scenario.ts";

/** What happened in a run of reads only: queries, run-outs, and the share of hits. */
function counted(lines: readonly string[], until: Micros) {
  const text = [`scenario ${scenario.id}`, "set writes 0", ...lines].join("\n");
  const run = new Run(scenario, {
    ...emptyScript(scenario.id, 1),
    ...parseScript(text, scriptSchemaOf(scenario)),
  });
  let [queries, runOuts, hits, misses] = [0, 0, 0, 0];
  let seen = 0;
  while (run.time < until) {
    run.advance(Math.min(until, run.time + SECOND));
    for (const event of run.events(seen + 1, run.trace.last)) {
      if (event.type === "log" && event.data.name === "expired") runOuts++;
      if (event.type !== "send") continue;
      const { type } = event.data.message;
      if (type === "Query" && runOuts > 0) queries++;
      if (type === "Hit") hits++;
      if (type === "Miss") misses++;
    }
    seen = run.trace.last;
  }
  return { world: run.world, queries, runOuts, hits: hits / (hits + misses), reads: hits + misses };
}

const BUSY = ["set servers 100", "set ttl 1"];

test("a key that is read 1,000 times a second costs about 101 queries each time it runs out", () => {
  const { world, queries, runOuts } = counted([...BUSY, "rule single-flight off"], 6.9 * SECOND);
  expect(readsPerSecond(world)).toBe(1_000);
  console.log(`stampede: ${(queries / runOuts).toFixed(1)} queries measured, 101 computed`);
  expect(REFILL).toBe(0.1 * SECOND);
  expect(stampede(1_000, 0.1)).toBe(101);
  expect(Math.abs(queries / runOuts - 101)).toBeLessThan(5);
});

test("with single flight it costs one", () => {
  const { queries, runOuts } = counted(BUSY, 6.9 * SECOND);
  expect(runOuts).toBeGreaterThan(5);
  expect(queries / runOuts).toBe(1);
});

test("99 reads in the life of a copy are 99 % hits, half as many 98 %: the queries double", () => {
  const long = counted([], 500 * SECOND);
  const short = counted(["set ttl 5"], 500 * SECOND);
  expect(long.reads).toBeGreaterThan(4_500);
  expect(hitShare(99)).toBe(0.99);
  expect(Math.abs(long.hits - 0.99)).toBeLessThan(0.0015);
  expect((1 - short.hits) / (1 - long.hits)).toBeCloseTo(2, 0.5);
});

/** The share of all requests that reach the database, where every write does. */
const databaseLoad = (hits: number, writes: number) => writes + (1 - writes) * (1 - hits);

test("from 99 % hits to 98 % the database has twice the reads, but not twice the work if it also has writes", () => {
  expect(databaseLoad(0.98, 0) / databaseLoad(0.99, 0)).toBeCloseTo(2, 3);
  expect(databaseLoad(0.98, 0.01) / databaseLoad(0.99, 0.01)).toBeCloseTo(1.49749, 5);
});
