/**
 * Designs whose results queueing theory gives. Each discards its first 10,000 requests and measures the next 100,000.
 * A tolerance is the bias plus four standard deviations of an independent simulation of that length.
 */
import { describe, expect, test } from "vitest";
import { exponential, drawAt, SECOND, streamOf } from "#sdk";
import { IS_SLOW_TIER } from "../../tools/vite/test-tiers.ts";
import { figuresBetween, type Figures } from "./measure/status.ts";
import { tallyOf } from "./measure/tally.ts";
import { memoryOf } from "./parts/component.ts";
import { open, playTo } from "./testing/play.ts";

const WARM_UP = 10_000;
/** The fast tier measures a tenth as many requests, so its results vary √10 times as much. */
const MEASURED = IS_SLOW_TIER ? 100_000 : 10_000;
const SLACK = Math.sqrt(100_000 / MEASURED);

/** Completes a design: links take no time, queues are unbounded, nothing times out, and instances restart at once. */
function ideal(lines: string): string {
  const unless = (line: string, setting: string, value: string) =>
    line.includes(`${setting}=`) ? "" : ` ${setting}=${value}`;
  const completed = lines.split(/[;\n]/).map((text) => {
    const line = text.trim();
    if (line.startsWith("wire")) return line + unless(line, "timeout", "none");
    return /^add \w+ (service|worker)/.test(line)
      ? `${line}${unless(line, "queue", "unlimited")} boot=0s`
      : line;
  });
  return ["set network.latency 0s", ...completed].join("\n");
}

type Measure = (
  figures: Figures & { readonly stale: number; readonly extraCharges: number },
) => number | null | undefined;

function measure(rate: number, lines: string, read: Measure): number {
  const run = open(ideal(`add web users rate=${rate}; ${lines}`));
  const before = playTo(run, WARM_UP / rate).anomalies;
  const from = tallyOf(run.world).sample(run.world);
  const after = playTo(run, (WARM_UP + MEASURED) / rate).anomalies;
  return read({
    ...figuresBetween(from, tallyOf(run.world).sample(run.world), run.world),
    stale: after["stale-reads"].count - before["stale-reads"].count,
    extraCharges: after["double-charges"].count - before["double-charges"].count,
  })!;
}

const mean: Measure = (figures) => figures.mean;
const p99: Measure = (figures) => figures.p99;
const rejected: Measure = (figures) => figures.errorRate;
const succeeded: Measure = (figures) => 1 - figures.errorRate!;
const hitRate: Measure = (figures) => figures.components["hot"]?.hitRate;

const one = (settings: string) => `add api service ${settings}; wire web api`;
const balanced = (algorithm: string) =>
  `add lb balancer algorithm=${algorithm} checks=off; add api service instances=4 threads=1 work=10ms; wire web lb; wire lb api`;
const cached = (users: string, cache: string) =>
  `set web.writes 0%; ${users}; ${one("threads=unlimited work=0s")}; add hot cache work=0s ${cache}; wire api hot`;

/** Returns the lines of a chain of services, one for each entry of `settings`. */
function chain(settings: readonly string[], wire = ""): string {
  return settings
    .map(
      (own, i) => `add s${i} service ${own}; wire ${i === 0 ? "web" : `s${i - 1}`} s${i} ${wire}`,
    )
    .join(";");
}

/** Crashes and restarts two instances independently, after exponential up and down times, for 1,100 seconds. */
function outages(): string {
  const lines = ["api.1", "api.2"].flatMap((node) => {
    const found: (readonly [number, string])[] = [];
    for (let time = 0, isUp = true; time < 1_100 * SECOND; isUp = !isUp) {
      time += Math.ceil(
        (isUp ? 1.6 : 0.4) * SECOND * exponential(drawAt(streamOf(1, node), time, 0)),
      );
      found.push([time, `${isUp ? "crash" : "restart"} ${node}`]);
    }
    return found;
  });
  return lines
    .sort((a, b) => a[0] - b[0])
    .map(([time, line]) => `at ${time}us ${line}`)
    .join(";");
}

const leaves = Array.from(
  { length: 20 },
  (_, i) => `add leaf${i} service threads=unlimited work=10ms; wire api leaf${i}`,
);
const payments = (key: string) =>
  `set web.writes 100%; set web.action append; ${one("threads=unlimited work=0s")}; add bank external work=1ms timing=fixed lost=10%; wire api bank timeout=50ms retries=2 idempotency=${key}`;

const CASES: readonly (readonly [
  id: string,
  expected: number,
  tolerance: number,
  rate: number,
  design: string,
  read: Measure,
])[] = [
  ["mm1-mean", 2, 0.072, 500, one("threads=1 work=1ms"), mean],
  ["mm1-p99", 153.51, 28, 70, one("threads=1 work=10ms"), p99],
  ["md1-mean", 21.667, 0.83, 70, one("threads=1 work=10ms timing=fixed"), mean],
  ["mmc-mean", 11.785, 0.55, 600, one("threads=8 work=10ms"), mean],
  ["balancer-random", 33.333, 2.3, 280, balanced("random"), mean],
  ["balancer-round-robin", 22.367, 1.7, 280, balanced("round-robin"), mean],
  [
    "tandem",
    33.5,
    0.77,
    100,
    chain(
      [2, 5, 6].map((ms) => `threads=1 work=${ms}ms blocking=no`),
      "latency=1ms",
    ),
    mean,
  ],
  [
    "jackson",
    8.0662,
    0.42,
    500,
    `${one("threads=1 work=1ms blocking=no")}; add next service threads=4 work=25ms; wire api next share=20%`,
    mean,
  ],
  ["mm1k-loss", 0.19259, 0.012, 120, one("threads=1 work=10ms queue=9"), rejected],
  [
    "blocked-threads",
    0.10921,
    0.0078,
    400,
    chain(["threads=20 work=5ms queue=0", "threads=unlimited work=40ms"]),
    rejected,
  ],
  [
    "lru-zipf",
    0.55649,
    0.0078,
    1000,
    cached("set web.keys 10000; set web.skew 0.9", "size=1000 ttl=none"),
    hitRate,
  ],
  [
    "ttl-hit-rate",
    0.71477,
    0.004,
    1000,
    cached("set web.keys 1000; set web.skew 1", "size=unlimited ttl=1s"),
    hitRate,
  ],
  [
    "availability-series",
    0.93639,
    0.0031,
    1000,
    chain([1, 2, 0.5, 3].map((percent) => `work=0s failures=${percent}%`)),
    succeeded,
  ],
  [
    "availability-parallel",
    0.96,
    0.016,
    100,
    `add api service instances=2 work=0s; wire web api retries=1; ${outages()}`,
    succeeded,
  ],
  [
    "fan-out-p99",
    75.961,
    1.3,
    100,
    `${one("threads=unlimited work=0s calls=parallel")}; ${leaves.join(";")}`,
    p99,
  ],
  [
    "stale-replica",
    0.31166,
    0.0096,
    1000,
    `set web.writes 20%; set web.keys 50; set web.skew 0; ${one("threads=unlimited work=0s")}; add db sql reads=replicas ship=200ms work=0s; wire api db`,
    // Only reads reach the replica.
    ({ stale, flows, served, goodput }) =>
      stale / ((flows.find(({ to }) => to === "db.2")!.rate * served) / goodput),
  ],
  [
    "double-charges",
    0.11,
    0.0047,
    100,
    payments("off"),
    ({ extraCharges, served, failed }) => extraCharges / (served + failed),
  ],
];

/** Checks a result. The test's annotation puts the figure in the report of `vitest --reporter=verbose`. */
async function expectWithin(
  annotate: (note: string) => Promise<unknown>,
  measured: number,
  expected: number,
  tolerance: number,
): Promise<void> {
  await annotate(
    `measured ${Number(measured.toPrecision(5))}, expected ${expected} ± ${tolerance}`,
  );
  expect(Math.abs(measured - expected)).toBeLessThanOrEqual(tolerance);
}

describe("known answers", () => {
  for (const [id, expected, tolerance, rate, design, read] of CASES)
    test(`${id}`, ({ annotate }) =>
      expectWithin(annotate, measure(rate, design, read), expected, tolerance * SLACK));

  test("retry-amplification", async ({ annotate }) => {
    const layers = chain(["work=0s", "work=0s", "work=0s failures=100%"], "retries=2");
    const seconds = MEASURED / 100 / 10;
    const run = open(ideal(`add web users rate=100; ${layers}; at ${seconds}s set web.rate 0`));
    const { components } = playTo(run, seconds + 1).total;
    await expectWithin(annotate, components["s2"]!.calls / components["web"]!.calls, 27, 0);
  });

  test("littles-law", async ({ annotate }) => {
    const run = open(ideal(`add web users rate=1500; ${one("threads=40 work=20ms")}`));
    const counts: number[] = [];
    for (
      let time = (WARM_UP / 1500) * SECOND;
      time < ((WARM_UP + MEASURED) / 1500) * SECOND;
      time += 10_000
    ) {
      run.seek(Math.round(time));
      counts.push(run.world.counters.calls - run.world.counters.returns);
    }
    await expectWithin(
      annotate,
      counts.reduce((a, b) => a + b) / counts.length,
      30.166,
      0.52 * SLACK,
    );
  });

  test("backlog-drain", async ({ annotate }) => {
    // A burst that is a tenth as long drains in a tenth of the time, with 1/√10 of the standard deviation.
    const scale = MEASURED / 100_000;
    const burst = 20 * scale;
    const run = open(
      ideal(
        `add web users rate=3000; add jobs queue capacity=unlimited; add mail worker instances=10 threads=1 work=10ms; wire web jobs; wire jobs mail; at ${burst}s set web.rate 400`,
      ),
    );
    playTo(run, burst);
    while (run.time < 10 * burst * SECOND && memoryOf(run.world.node("jobs"))!.load(0).waiting > 0)
      run.seek(run.time + 10_000);
    await expectWithin(annotate, run.time / SECOND - burst, 66.667 * scale, 3.9 * scale * SLACK);
  });

  test("an idempotency key prevents every double charge", () => {
    expect(measure(100, payments("on"), ({ extraCharges }) => extraCharges)).toBe(0);
  });
});
