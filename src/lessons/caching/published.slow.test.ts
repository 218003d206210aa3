/** Compares the simulated cache with the formulas in the lesson. */
import { expect, test } from "vitest";
import { SECOND, type Micros } from "#sdk";
import { emptyScript } from "../../sim/intervention.ts";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { hitRate, readsPerSecond, REFILL, stampede } from "../../protocols/caching/metrics.ts";
import { scenario } from "./scenario.ts";

/** Plays a read-only run, and returns its queries, expirations, and hit rate. */
function counted(lines: readonly string[], until: Micros) {
  const text = [`scenario ${scenario.id}`, "set writes 0", ...lines].join("\n");
  const run = new Run(scenario, {
    ...emptyScript(scenario.id, 1),
    ...parseScript(text, scriptSchemaOf(scenario)),
  });
  let [queries, expirations, hits, misses] = [0, 0, 0, 0];
  let seen = 0;
  while (run.time < until) {
    run.advance(Math.min(until, run.time + SECOND));
    for (const event of run.events(seen + 1, run.trace.last)) {
      if (event.type === "log" && event.data.name === "expired") expirations++;
      if (event.type !== "send") continue;
      const { type } = event.data.message;
      if (type === "Query" && expirations > 0) queries++;
      if (type === "Hit") hits++;
      if (type === "Miss") misses++;
    }
    seen = run.trace.last;
  }
  return {
    world: run.world,
    queries,
    expirations,
    hits: hits / (hits + misses),
    reads: hits + misses,
  };
}

const BUSY = ["set servers 100", "set ttl 1"];

test("a key that is read 1,000 times per second costs about 101 queries each time it expires", () => {
  const { world, queries, expirations } = counted(
    [...BUSY, "rule single-flight off"],
    6.9 * SECOND,
  );
  expect(readsPerSecond(world)).toBe(1_000);
  console.log(`stampede: ${(queries / expirations).toFixed(1)} queries measured, 101 computed`);
  expect(REFILL).toBe(0.1 * SECOND);
  expect(stampede(1_000, 0.1)).toBe(101);
  expect(Math.abs(queries / expirations - 101)).toBeLessThan(5);
});

test("with single flight it costs one", () => {
  const { queries, expirations } = counted(BUSY, 6.9 * SECOND);
  expect(expirations).toBeGreaterThan(5);
  expect(queries / expirations).toBe(1);
});

test("halving the TTL lowers the hit rate from 99% to 98% and doubles the queries", () => {
  const long = counted([], 500 * SECOND);
  const short = counted(["set ttl 5"], 500 * SECOND);
  expect(long.reads).toBeGreaterThan(4_500);
  expect(hitRate(99)).toBe(0.99);
  expect(Math.abs(long.hits - 0.99)).toBeLessThan(0.0015);
  expect((1 - short.hits) / (1 - long.hits)).toBeCloseTo(2, 0.5);
});

/** Returns the fraction of requests that reach the database. Every write does. */
const databaseLoad = (hits: number, writes: number) => writes + (1 - writes) * (1 - hits);

test("from 99% hits to 98% the database has twice the reads, but not twice the work if it also has writes", () => {
  expect(databaseLoad(0.98, 0) / databaseLoad(0.99, 0)).toBeCloseTo(2, 3);
  expect(databaseLoad(0.98, 0.01) / databaseLoad(0.99, 0.01)).toBeCloseTo(1.49749, 5);
});
