/**
 * Compares the busiest shard's fraction of the reads with h + (1 − h) / n, and checks the numbers that the scenes
 * quote.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { sum } from "../../protocols/sharding/balancer.ts";
import { capacity, type Loads } from "../../protocols/sharding/metrics.ts";
import { scenario as whole } from "./scenario.ts";

const scenario = { ...whole, monitors: [], metrics: [capacity] };

function readsAfter(script: string, seconds: number): number[] {
  const run = new Run(scenario, parseScript(script, scriptSchemaOf(scenario)));
  run.seek(Math.round(seconds * SECOND));
  return Object.values((run.world.metrics[0] as Loads).reads);
}

function busiestOfAMillion(shards: number, traffic: string): number {
  const script = `scenario sharding
    seed 1
    set shards ${shards}
    set traffic ${traffic}
    set placement hash
    set balancer off
    set workload off`;
  const reads = readsAfter(script, 10_000 / shards + 0.5);
  expect(sum(reads)).toBe(1_000_000);
  return Math.max(...reads) / 1_000_000;
}

test("with 10% of the traffic on one key, 100 shards carry 1.7 times the load of 10", () => {
  const [ten, hundred] = [busiestOfAMillion(10, "hot-key"), busiestOfAMillion(100, "hot-key")];
  console.log(`busiest shard: ${ten} and ${hundred} measured, 0.19 and 0.109 computed`);
  expect(Math.abs(ten - 0.19)).toBeLessThan(0.003);
  expect(Math.abs(hundred - 0.109)).toBeLessThan(0.002);
  expect(Math.abs(ten / hundred - 1.74312)).toBeLessThan(0.03);
});

test("without a hot key, the busiest of 100 shards has 1%", () => {
  const busiest = busiestOfAMillion(100, "even");
  console.log(`busiest shard: ${busiest} measured, 0.01 computed`);
  expect(Math.abs(busiest - 0.01)).toBeLessThan(0.0005);
});

test.each([
  ["2-hot-range", 2.11, 71],
  ["2-hot-range", 5.11, 41],
  ["2-hot-range", 12.11, 28],
  ["5-newest", 2.11, 100],
  ["5-newest", 5.11, 100],
  ["7-ten-shards", 10.5, 19],
  ["7-hundred-shards", 5.5, 11],
  ["8-one-key", 5.5, 11],
  ["8-one-key", 8.5, 2],
])("%s at %d s: the busiest shard has %d percent", (name, seconds, percent) => {
  const reads = readsAfter(
    readFileSync(new URL(`runs/${name}.txt`, import.meta.url), "utf8"),
    seconds,
  );
  expect((100 * Math.max(...reads)) / sum(reads)).toBeCloseTo(percent, 0);
});
