/** Tests that each preset does what its help says, across many seeds. */
import { describe, expect, test } from "vitest";
import { SECOND, type TraceEvent } from "#sdk";
import { emptyScript } from "../../sim/intervention.ts";
import { randomFaults } from "../../sim/random-faults.ts";
import { Run } from "../../sim/run.ts";
import { parseActions, parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { actingPrimaries } from "../../protocols/fenced-failover/selectors.ts";
import { scenario } from "./scenario.ts";

const SEEDS = Array.from({ length: 20 }, (_, i) => i + 1);
const schema = scriptSchemaOf(scenario);
const BEGIN = 6 * SECOND;

/** Runs for 6 s, applies a preset, and then runs for `seconds` more. */
function after(preset: string, seed: number, seconds: number, ...settings: string[]): Run {
  const text = [`scenario ${scenario.id}`, `seed ${seed}`, ...settings].join("\n");
  const run = new Run(scenario, parseScript(text, schema));
  run.seek(BEGIN);
  const chosen = scenario.presets.find(({ id }) => id === preset)!;
  if ("opens" in chosen) throw new Error("expected a preset that applies to the current run");
  const lines = chosen.script(run.world).join("\n");
  for (const action of parseActions(lines, schema, run.time)) run.intervene(action);
  run.seek(BEGIN + seconds * SECOND);
  return run;
}

function violations(run: Run): readonly string[] {
  return scenario.monitors
    .filter((_, i) => run.world.results[i]?.verdict === "violated")
    .map(({ id }) => id);
}

function logsNamed(run: Run, eventName: string): readonly TraceEvent[] {
  return run
    .events(1, run.trace.last)
    .filter(
      (event) => event.type === "log" && event.data.name === eventName && event.time >= BEGIN,
    );
}

describe.each(SEEDS)("under seed %d", (seed) => {
  test("an isolated primary keeps writing until it’s fenced", () => {
    const run = after("cut-off", seed, 9);
    expect(logsNamed(run, "refused").length).toBeGreaterThan(0);
    expect(logsNamed(run, "overwrote")).toEqual([]);
    expect(violations(run)).toEqual([]);
  });

  test("without fencing, an isolated primary overwrites its successor’s writes", () => {
    const run = after("cut-off", seed, 12, "rule fencing off");
    expect(actingPrimaries(run.world)).toHaveLength(2);
    expect(violations(run)).toContain("one-effective-primary");
    expect(logsNamed(run, "overwrote").length).toBeGreaterThan(0);
  });

  test("without the majority rule, two primaries share an epoch and pass fencing", () => {
    const run = after("each-alone", seed, 12, "rule majority off");
    expect(violations(run)).toContain("one-effective-primary");
  });

  test("with the majority rule, an isolated standby can’t take over", () => {
    const run = after("each-alone", seed, 12);
    expect(logsNamed(run, "took-over")).toEqual([]);
    expect(violations(run)).toEqual([]);
  });

  test("one cut link creates a second primary only without the majority rule", () => {
    expect(logsNamed(after("one-cut", seed, 6), "took-over")).toEqual([]);
    const alone = after("one-cut", seed, 6, "rule majority off");
    expect(logsNamed(alone, "took-over").length).toBeGreaterThan(0);
    expect(violations(alone)).toEqual([]);
  });

  test("a paused primary steps down after it resumes", () => {
    const run = after("nap", seed, 9);
    expect(actingPrimaries(run.world)).toHaveLength(1);
    expect(logsNamed(run, "took-over").length).toBeGreaterThan(0);
    expect(violations(run)).toEqual([]);
  });

  test("a primary without its disk resigns, and another takes over", () => {
    const run = after("disk-away", seed, 9);
    expect(logsNamed(run, "resigned").length).toBeGreaterThan(0);
    expect(logsNamed(run, "took-over").length).toBeGreaterThan(0);
    expect(violations(run)).toEqual([]);
  });

  test("after the timeout, a failover takes one round of votes and one claim", () => {
    const run = after("crash-primary", seed, 8);
    const [took] = logsNamed(run, "took-over");
    const voteRequest = logsNamed(run, "asks-for-votes").findLast(
      ({ id, node }) => id < took!.id && node === took!.node,
    )!;
    // A takeover needs a round trip to the voters, one to the disk, and one or two disk accesses of 30 ms.
    const round = took!.time - voteRequest.time;
    expect(round).toBeGreaterThan(2 * (80 + 60) * 1_000);
    expect(round).toBeLessThan(2 * (140 + 100) * 1_000 + 60_000);
  });
});

test("a shorter timeout makes failovers faster", () => {
  const total = (silence: string): number =>
    SEEDS.map((seed) => {
      const run = after("crash-primary", seed, 9, `set silence ${silence}`);
      expect(violations(run)).toEqual([]);
      return logsNamed(run, "took-over")[0]!.time - BEGIN;
    }).reduce((a, b) => a + b);
  const [short, usual, long] = ["600ms", "1200ms", "3s"].map(total);
  expect(short).toBeLessThan(usual!);
  expect(usual).toBeLessThan(long!);
});

test("random faults cause more than four epochs in some seed", () => {
  const faults = 10 * SECOND;
  const epochs = SEEDS.map((seed) => {
    const steps = randomFaults(scenario, seed, faults);
    const run = new Run(scenario, { ...emptyScript(scenario.id, seed), steps });
    run.seek(faults + scenario.recovery);
    return actingPrimaries(run.world)[0]!.epoch;
  });
  expect(Math.max(...epochs)).toBeGreaterThan(4);
});
