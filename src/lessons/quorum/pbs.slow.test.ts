/**
 * Compares measured staleness with PBS (Bailis et al. 2012). The closed form of §3.1 is exact if quorums don't expand,
 * and an upper bound otherwise. The WARS model of §4 uses this lesson's latencies.
 */
import { describe, expect, test } from "vitest";
import { kStaleness, SECOND, type Plot, type Settings } from "#sdk";
import { emptyScript } from "../../sim/intervention.ts";
import { Run } from "../../sim/run.ts";
import { staleness, type Staleness } from "../../protocols/dynamo/metrics.ts";
import { scenario } from "./scenario.ts";

const SEEDS = 4;
const LENGTH = 100 * SECOND;

interface Measured {
  readonly delays: Staleness["delays"];
  readonly versions: Staleness["versions"];
  readonly plots: readonly Plot[];
}

/** Adds up the measurements of several runs without faults. */
function measure(parameters: Settings["parameters"], rules: Settings["rules"] = {}): Measured {
  const index = scenario.metrics.findIndex(({ id }) => id === staleness.id);
  const add = (a: Staleness["delays"], b: Staleness["delays"]) =>
    a.map(({ hits, of }, i) => ({ hits: hits + b[i]!.hits, of: of + b[i]!.of }));
  let sum: Measured | null = null;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const run = new Run(scenario, { ...emptyScript(scenario.id, seed), parameters, rules });
    run.seek(LENGTH);
    const state = run.world.metrics[index] as Staleness;
    sum = {
      delays: sum ? add(sum.delays, state.delays) : state.delays,
      versions: sum ? add(sum.versions, state.versions) : state.versions,
      plots: staleness.plots!(state, run.world),
    };
  }
  return sum!;
}

/** Returns the tolerance for a ratio of `of` samples: four standard errors, plus the prediction's own error. */
function margin(expected: number, of: number): number {
  return 4 * Math.sqrt((expected * (1 - expected)) / of) + 0.02;
}

describe("by versions", () => {
  test.each([
    ["1", "1"],
    ["2", "1"],
    ["1", "2"],
  ])("R = %s, W = %s with random quorums and no repair matches the closed form", (r, w) => {
    const { versions } = measure(
      { n: "3", r, w, asks: "few" },
      { "read-repair": false, "hinted-handoff": false },
    );
    for (const [i, { hits, of }] of versions.entries()) {
      const expected = kStaleness({ n: 3, r: Number(r), w: Number(w) }, i + 1);
      expect(Math.abs(hits / of - expected), `k = ${i + 1}`).toBeLessThan(margin(expected, of));
    }
  });

  test.each([
    ["1", "1"],
    ["2", "2"],
  ])("R = %s, W = %s with all N contacted stays below the closed form", (r, w) => {
    const { versions } = measure({ n: "3", r, w });
    for (const [i, { hits, of }] of versions.entries()) {
      const bound = kStaleness({ n: 3, r: Number(r), w: Number(w) }, i + 1);
      expect(hits / of).toBeLessThanOrEqual(bound + margin(bound, of));
    }
  });
});

describe("by time, with all N contacted", () => {
  test.each([
    ["1", "1"],
    ["1", "2"],
    ["2", "1"],
  ])("R = %s, W = %s: WARS", (r, w) => {
    const { delays, plots } = measure({ n: "3", r, w });
    const predicted = new Map(
      plots[0]!.series.find(({ id }) => id === "wars")!.points.map(([x, y]) => [x, y / 100]),
    );
    // Bins with few samples are too noisy to compare.
    const counted = [...delays.entries()].filter(([, { of }]) => of >= 20);
    expect(counted.length).toBeGreaterThan(5);
    for (const [i, { hits, of }] of counted) {
      const expected = predicted.get(40 * i + 20)!;
      const off = Math.abs(hits / of - expected);
      expect(off, `${40 * i + 20} ms`).toBeLessThan(margin(expected, of));
    }
  });
});
