import { describe, expect, test } from "vitest";
import { emptyScript } from "../sim/intervention.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { neutralFaultBudget, type FaultBudget } from "./fault-budget.ts";
import { exploreAll } from "./breadth-first.ts";
import { SearchTarget } from "./target.ts";
import { Play } from "./play.ts";
import { fingerprintOf, SAME_NAMES } from "./fingerprint.ts";
import { planted } from "./testing/planted.ts";
import { StateHasher } from "./state-hash.ts";
import { WorldSystem } from "./world-system.ts";

const FEW: FaultBudget = {
  ...neutralFaultBudget(planted),
  cuts: 0,
  partitions: 0,
  pauses: 0,
  delays: 1,
  fires: 0,
  crashes: 1,
  drops: 1,
  duplicates: 1,
};

function explore(rules: Readonly<Record<string, boolean>>, symmetric: boolean, most = 2) {
  const script = { ...emptyScript("planted", 1), rules };
  const play = new Play(planted, script, new SearchTarget(planted, script, null));
  play.begin();
  return exploreAll(new WorldSystem(play, FEW, 0, 2_000_000, most, symmetric));
}

describe("symmetry of interchangeable nodes", () => {
  test("explores fewer states and reaches the same verdicts", () => {
    for (const rules of [{}, { "on-disk": false }, { "no-repeats": false }]) {
      const plain = explore(rules, false);
      const symmetric = explore(rules, true);
      expect(symmetric.violation?.what).toBe(plain.violation?.what);
      expect(symmetric.violation?.path.length).toBe(plain.violation?.path.length);
      expect(symmetric.states).toBeLessThan(plain.states);
      expect(symmetric.complete).toBe(plain.complete);
    }
  });

  test("a node that another node's configuration names isn't interchangeable", () => {
    const play = (scenario: LessonScenario) => {
      const script = emptyScript("planted", 1);
      const begun = new Play(scenario, script, new SearchTarget(scenario, script, null));
      begun.begin();
      return new StateHasher(scenario, begun.world);
    };
    expect(play(planted).symmetric).toBe(true);
    const favorite: LessonScenario = {
      ...planted,
      nodes: planted.nodes.map((node) =>
        node.id === "s" ? { ...node, config: { order: ["r2", "r1", "r3"] } } : node,
      ),
    };
    expect(play(favorite).symmetric).toBe(false);
  });
});

describe("exhaustive exploration of a lesson", () => {
  test("explores every run within the intervention limit to its end", () => {
    const { complete, violation, states } = explore({}, true, 1);
    expect({ complete, violation }).toEqual({ complete: true, violation: null });
    expect(states).toBeGreaterThan(50);
  });

  test("allowing more interventions explores more states", () => {
    expect(explore({}, true, 2).states).toBeGreaterThan(explore({}, true, 1).states);
  });
});

describe("fingerprints of data", () => {
  const fingerprint = (value: unknown) => fingerprintOf(value, SAME_NAMES, 1_000);

  test("different values have different fingerprints, and equal values have the same one", () => {
    const values: unknown[] = [
      null,
      0,
      1,
      "1",
      true,
      [],
      {},
      [1, 2],
      [2, 1],
      [[1], 2],
      { a: 1 },
      { b: 1 },
      { a: 1, b: 2 },
      new Map([["a", 1]]),
      new Set(["a"]),
      0.5,
    ];
    const fingerprints = values.map((value) => JSON.stringify(fingerprint(value)));
    expect(new Set(fingerprints).size).toBe(values.length);
    expect(fingerprint({ a: [1, { b: 2 }] })).toEqual(fingerprint({ a: [1, { b: 2 }] }));
    expect(fingerprint({ a: 1, b: undefined })).toEqual(fingerprint({ a: 1 }));
  });

  test("timestamps are returned separately", () => {
    const one = fingerprint({ heard: 5_000, term: 3 });
    const other = fingerprint({ heard: 7_000, term: 3 });
    expect([one.a, one.b]).toEqual([other.a, other.b]);
    expect(one.timestamps).toEqual([5_000]);
    expect(other.timestamps).toEqual([7_000]);
  });

  test("renaming applies to keys and values, regardless of key order", () => {
    const swap = new Map([
      ["n1", "n2"],
      ["n2", "n1"],
    ]);
    expect(fingerprintOf({ vote: "n1", next: { n1: 4, n2: 7 } }, swap, 1_000)).toEqual(
      fingerprintOf({ vote: "n2", next: { n1: 7, n2: 4 } }, new Map([["n1", "n1"]]), 1_000),
    );
  });
});
