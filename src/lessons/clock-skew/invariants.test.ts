/**
 * What the lesson shows, held fast: hybrid time’s theorems are alive (a program that steps its clock wrongly is convicted), ε bounds what it
 * is said to bound, and a rule that comes and goes leaves nothing behind.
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

/** The replicas’ program, with every timestamp that it says changed. */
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

describe("a clock that is stepped wrongly is convicted", () => {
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
    "no timestamp is more wrong than a clock has been (seed %i)",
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

  test("with true clocks l is pt wherever a message arrives, and c counts a step’s own sending", () => {
    const run = played(scenario, ["seed 1"], 12);
    const ids = ["clocks-wrong", "stamps-wrong", "counted"];
    expect(ids.map((id) => reading(run, id))).toEqual([0, 0, 1]);
  });

  test("clocks that are set back break l − pt ≤ ε, and nothing that is promised", () => {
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

test("an hour ahead for a moment: order holds, l stays an hour ahead, c counts", () => {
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

test("a wrong clock is catching: its time beats a newer write when all clocks are right, and the run says so", () => {
  const run = played(scenario, CLOCK_SPIKE_SCRIPT, 9);
  expect(broken(run)).toEqual([]);
  expect([reading(run, "lost"), reading(run, "dropped")]).toEqual([0, 1]);
  const events = run.events(1, run.trace.last);
  expect(events.findLast(({ type }) => type === "return")?.data).toMatchObject({ value: "one" });
  const annotation = events.find((event) => event.type === "remark");
  expect(annotation).toMatchObject({ node: "c2", data: { word: "dropped" } });
  expect(annotation?.data).toHaveProperty(
    "expert",
    expect.stringContaining(
      "the clock of n3, which was 4.0 s fast, and messages have passed it on",
    ),
  );
});

test("the answer to a write that was dropped says “done”, not what it wrote", () => {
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
  expect(replies).toEqual([expect.stringContaining(": done")]);
});

test("what was stamped by clocks alone does not trouble hybrid time when it begins", () => {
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
    // Updates may have been lost while clocks alone counted.
    expect(
      broken(run).filter((id) => id !== "no-lost-update"),
      `seed ${seed}`,
    ).toEqual([]);
  }
});
