/**
 * Tests that the invariants catch a faulty hybrid clock, that ε bounds the timestamp error, and that the hybrid clock
 * can be turned on mid-run.
 */
import { describe, expect, test } from "vitest";
import { SECOND, type Behavior, type LessonScenario } from "#sdk";
import type { Effect } from "../../sim/behavior.ts";
import { emptyScript } from "../../sim/intervention.ts";
import { randomFaults } from "../../sim/random-faults.ts";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import type { HLC } from "../../protocols/hybrid-logical-clocks/clock.ts";
import { contextOrDisk, REPLICA } from "../../protocols/hybrid-logical-clocks/selectors.ts";
import { scenario } from "./scenario.ts";
import { CLOCK_SPIKE_SCRIPT } from "./presets.ts";

function played(of: LessonScenario, lines: readonly string[], seconds: number): Run {
  const text = [`scenario ${of.id}`, ...lines].join("\n");
  const run = new Run(of, parseScript(text, scriptSchemaOf(of)));
  run.seek(seconds * SECOND);
  return run;
}

function broken(run: Run): readonly string[] {
  return run.world.results.flatMap(({ verdict }, i) =>
    verdict === "violated" ? [run.scenario.monitors[i]!.id] : [],
  );
}

function reading(run: Run, id: string): number | null {
  const all = run.scenario.metrics.flatMap((metric, i) =>
    metric.read(run.world.metrics[i], run.world),
  );
  return all.find((value) => value.id === id)!.value;
}

/** Returns the scenario with `change` applied to every timestamp that a replica logs on receiving a message. */
function mistaken(change: (clock: HLC) => HLC): LessonScenario {
  const said = (effect: Effect): Effect =>
    effect.type === "log" && effect.params.name === "received"
      ? {
          ...effect,
          params: {
            ...effect.params,
            data: { ...effect.params.data, ...change(effect.params.data as unknown as HLC) },
          },
        }
      : effect;
  const wrong = (behavior: Behavior): Behavior => ({
    ...behavior,
    react: (state, event) => {
      const { state: next, effects } = behavior.react(state, event);
      return { state: next, effects: effects.map(said) };
    },
  });
  return {
    ...scenario,
    variant: () => ({}),
    nodes: scenario.nodes.map((node) =>
      node.kind === REPLICA ? { ...node, behavior: wrong(node.behavior) } : node,
    ),
  };
}

describe("a faulty clock update violates an invariant", () => {
  test.each<[string, (clock: HLC) => HLC]>([
    ["clock-condition", ({ l }) => ({ l, c: -1 })],
    ["bounded-l", ({ l, c }) => ({ l: l + 5_000, c })],
    ["bounded-l", ({ l, c }) => ({ l: l - 5_000, c })],
    ["bounded-c", ({ l, c }) => ({ l, c: c + 2 })],
  ])("%s", (id, change) => {
    expect(broken(played(mistaken(change), ["at 0s clock n1 +2s"], 5))).toContain(id);
    expect(
      broken(
        played(
          mistaken((clock) => clock),
          ["at 0s clock n1 +2s"],
          5,
        ),
      ),
    ).toEqual([]);
  });
});

describe("Theorem 3", () => {
  test.each([1, 2, 3, 4, 5, 6])(
    "no timestamp's error exceeds the largest clock error (seed %i)",
    (seed) => {
      const lines = [
        `seed ${seed}`,
        "at 0s clock n1 +1.7s",
        "at 0s clock n2 -0.4s",
        "at 0s drift n3 1.08",
      ];
      const run = played(scenario, lines, 12);
      expect(reading(run, "clocks-wrong")).toBeGreaterThanOrEqual(1_700);
      expect(reading(run, "stamps-wrong")).toBeGreaterThan(500);
      expect(reading(run, "stamps-wrong")).toBeLessThanOrEqual(reading(run, "clocks-wrong")!);
    },
  );

  test("with accurate clocks, l equals pt at every receive event, and c never exceeds 1", () => {
    const run = played(scenario, ["seed 1"], 12);
    const ids = ["clocks-wrong", "stamps-wrong", "counted"];
    expect(ids.map((id) => reading(run, id))).toEqual([0, 0, 1]);
  });

  test("setting clocks back breaks l − pt ≤ ε but violates no invariant", () => {
    const lines = [
      ...["seed 1", "set workload off", "at 0s clock n1 +3s", "at 1s client c1 write x Park"],
      ...["at 1.5s clock n1 +0s", "at 3s clock n2 -3s", "at 3.1s client c2 read x"],
    ];
    const run = played(scenario, lines, 4);
    const { clock, pt } = contextOrDisk(run.world.node("n2"));
    // No two clocks have differed by more than 3 s at any time.
    expect(clock!.l - pt!).toBeGreaterThan(3_500);
    expect(reading(run, "stamps-wrong")).toBeLessThanOrEqual(reading(run, "clocks-wrong")!);
    expect(reading(run, "clocks-wrong")).toBe(3_000);
    expect(broken(run)).toEqual([]);
  });
});

test("after a clock is briefly an hour fast, order holds, l stays ahead, and c grows", () => {
  const lines = [
    "seed 1",
    "at 1s clock n3 +3600s",
    "at 1s client c3 write x late",
    "at 1.5s clock n3 +0s",
  ];
  const run = played(scenario, lines, 20);
  expect(broken(run)).toEqual([]);
  expect(reading(run, "stamps-wrong")).toBeGreaterThan(3_590_000);
  expect(reading(run, "counted")).toBeGreaterThan(50);
});

test("a wrong time spreads and beats a newer write, and the remark names the clock", () => {
  const run = played(scenario, CLOCK_SPIKE_SCRIPT, 9);
  expect(broken(run)).toEqual([]);
  expect([reading(run, "lost"), reading(run, "dropped")]).toEqual([0, 1]);
  const events = run.events(1, run.trace.last);
  expect(events.findLast(({ type }) => type === "return")?.data).toMatchObject({ value: "$5" });
  const annotation = events.find((event) => event.type === "remark");
  expect(annotation).toMatchObject({ node: "c2", data: { word: "dropped" } });
  expect(annotation?.data).toHaveProperty(
    "expert",
    expect.stringContaining(
      "the clock of n3, which was 4.0 s fast, and it spread through messages",
    ),
  );
});

test("the response to a discarded write says “saved” and doesn't name the value", () => {
  const lines = ["rule hybrid-clock off", "set workload off", "at 0s clock n1 +3s"];
  const writes = ["at 1s client c1 write x Park", "at 1.7s client c2 write x Zoo"];
  const run = played(scenario, ["seed 1", ...lines, ...writes], 3);
  const replies = run
    .events(1, run.trace.last)
    .flatMap((event) =>
      event.type === "send" && event.peer === "c2"
        ? [scenario.renderers[REPLICA]!.message(event.data.message).label]
        : [],
    );
  expect(replies).toEqual(["saved"]);
});

test("wall clock timestamps don't break the hybrid clock when it's turned on later", () => {
  for (let seed = 1; seed <= 60; seed++) {
    const script = parseScript(
      `scenario ${scenario.id}
        seed ${seed}
        rule hybrid-clock off
        at 0s clock n1 +3s
        at 0s clock n2 -1s
        at 3s rule hybrid-clock on`,
      scriptSchemaOf(scenario),
    );
    const steps = [...script.steps, ...randomFaults(scenario, seed, 8 * SECOND)].toSorted(
      (a, b) => a.at - b.at,
    );
    const run = new Run(scenario, {
      ...emptyScript(scenario.id, seed),
      rules: script.rules,
      steps,
    });
    run.seek(10 * SECOND);
    // Updates may have been lost while the hybrid clock was off.
    expect(
      broken(run).filter((id) => id !== "no-lost-update"),
      `seed ${seed}`,
    ).toEqual([]);
  }
});
