/** Tests that each preset shows what it describes, under many seeds. */
import { describe, expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { learnedValues, proposers } from "../../protocols/paxos/selectors.ts";
import { scenario } from "./scenario.ts";

/** Plays a preset with the given seed for `seconds` simulated seconds. */
function opened(preset: string, seed: number, seconds: number, ...lines: readonly string[]): Run {
  const chosen = scenario.presets.find(({ id }) => id === preset)!;
  if (!("opens" in chosen)) throw new Error(`Preset ${preset} doesn't start a new run.`);
  const text = [`scenario ${scenario.id}`, `seed ${seed}`, ...chosen.opens, ...lines].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  return run;
}

function broken(run: Run): readonly string[] {
  return scenario.monitors
    .filter((_, i) => run.world.results[i]?.verdict === "violated")
    .map(({ id }) => id);
}

function reading(run: Run, id: string): number | null {
  const metricValues = scenario.metrics.flatMap((metric, i) =>
    metric.read(run.world.metrics[i], run.world),
  );
  return metricValues.find((metric) => metric.id === id)?.value ?? null;
}

describe.each(Array.from({ length: 20 }, (_, i) => i + 1))("under seed %d", (seed) => {
  test("an uncontested round takes two round trips, two writes, and 4n + nl messages", () => {
    const run = opened("one-round", seed, 4);
    expect(learnedValues(run.world)).toEqual(["fig", "fig"]);
    const [acceptors, learners] = [5, 2];
    expect(reading(run, "messages-to-learn")).toBe(4 * acceptors + acceptors * learners);
    const took = reading(run, "time-to-learn")!;
    expect(took).toBeGreaterThanOrEqual(4 * 115 + 2 * 400);
    expect(took).toBeLessThanOrEqual(4 * 135 + 2 * 400);
    expect(broken(run)).toEqual([]);
  });

  test("a duel continues until backoff is turned on", () => {
    const run = opened("duel", seed, 20);
    expect(learnedValues(run.world)).toEqual([]);
    expect(broken(run)).toEqual(["progress"]);
    const ended = opened("duel", seed, 20, "at 6s rule backoff on");
    expect(learnedValues(ended.world)).toHaveLength(2);
    expect(broken(ended)).toEqual([]);
  });

  test("an accepted value can be replaced, but a chosen one can’t", () => {
    const one = opened("one-accepts", seed, 8, "at 3s fire p2 begin");
    expect(learnedValues(one.world)).toHaveLength(2);
    expect(new Set(learnedValues(one.world)).size).toBe(1);
    const chosen = opened("nobody-knows", seed, 8, "at 3s fire p2 begin");
    expect(proposers.getContext(chosen.world.node("p2"))!.proposal?.value).toBe("fig");
    expect(learnedValues(chosen.world)).toEqual([]);
    expect([...broken(one), ...broken(chosen)]).toEqual([]);
  });

  test("a broken or forgotten promise lets two values be chosen", () => {
    expect(broken(opened("old-ticket", seed, 6))).toEqual(["agreement", "p2c"]);
    expect(broken(opened("forgotten", seed, 6))).toEqual(["agreement", "p2c"]);
  });
});

test("a value with one acceptance is adopted under some seeds but not others", () => {
  const values = Array.from({ length: 20 }, (_, i) => {
    return learnedValues(opened("one-accepts", i + 1, 8, "at 3s fire p2 begin").world)[0];
  });
  expect(new Set(values)).toEqual(new Set(["fig", "kiwi"]));
});

/** Returns the learned values after 11 s for each of 30 seeds. */
function outcomes(...settings: readonly string[]): readonly (readonly string[])[] {
  return Array.from({ length: 30 }, (_, i) => {
    const text = [`scenario ${scenario.id}`, `seed ${i + 1}`, ...settings].join("\n");
    const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
    run.seek(11 * SECOND);
    return learnedValues(run.world);
  });
}

test("each proposer’s value is chosen under some seed", () => {
  const chosen = outcomes("set proposers 3").map(([value]) => value);
  expect(new Set(chosen)).toEqual(new Set(["fig", "kiwi", "plum"]));
});

test("duels are common with slow disks and rare with fast ones, and backoff ends them", () => {
  const undecided = (...settings: readonly string[]): number => {
    const runs = outcomes(...settings);
    return runs.filter((values) => values.length === 0).length / runs.length;
  };
  expect(undecided("rule backoff off")).toBeGreaterThan(0.45);
  expect(undecided("set disks fast", "rule backoff off")).toBeLessThan(0.1);
  expect(undecided()).toBe(0);
});
