/** Tests that IC1 and IC2 hold for every kind of traitor, as long as there are at most m of them. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { randomFaults } from "../../sim/random-faults.ts";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scenarioAt } from "../../sim/variant.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { maxTraitors } from "../../protocols/byzantine-generals/counts.ts";
import { scenario } from "./scenario.ts";

const played = (lines: readonly string[], seconds: number): Run => {
  const text = [`scenario ${scenario.id}`, ...lines].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  return run;
};

test("random faults include traitors", () => {
  const seeds = Array.from({ length: 40 }, (_, i) => i + 1);
  const betrayals = seeds.flatMap((seed) =>
    randomFaults(scenarioAt(scenario, {}), seed, 12.5 * SECOND).filter(
      ({ what }) => what.type === "traitor" && what.as,
    ),
  );
  expect(betrayals.length).toBeGreaterThan(seeds.length / 2);
});

const BYZANTINE_BEHAVIORS = scenario.byzantineBehaviors!.map(({ id }) => id);
const verdicts = (run: Run) => run.world.results.map(({ verdict }) => verdict);
/** IC2 says nothing about a commander that isn’t loyal. */
const ic2 = (blamesCommander: boolean) => (blamesCommander ? "not-checked" : "holds");

test.each(BYZANTINE_BEHAVIORS)(
  "four generals tolerate any one traitor with the behavior “%s,” for either order",
  (as) => {
    for (const order of ["attack", "retreat"])
      for (const who of ["g0", "g1", "g2", "g3"]) {
        const run = played([`set order ${order}`, `at 0s traitor ${who} ${as}`], 4);
        expect(verdicts(run), `${who}, ${order}`).toEqual(["holds", ic2(who === "g0")]);
      }
  },
);

test("seven generals tolerate two traitors", () => {
  for (const [i, as] of BYZANTINE_BEHAVIORS.entries()) {
    const nextBehavior = BYZANTINE_BEHAVIORS[(i + 1) % BYZANTINE_BEHAVIORS.length]!;
    const lines = ["set generals 7", "set m 2", `at 0s traitor g${i} ${as}`];
    expect(verdicts(played([...lines, `at 0s traitor g6 ${nextBehavior}`], 4))).toEqual([
      "holds",
      ic2(i === 0),
    ]);
  }
});

test("more than m traitors can split the loyal generals, which is outside the model", () => {
  const run = played(["at 0s traitor g0 splits", "at 0s traitor g3 splits"], 4);
  expect(run.world.results[0]).toMatchObject({ verdict: "unknown" });
  expect(run.world.results[0]!.expert).toContain("Nothing was guaranteed.");
});

test("with the rule on, three generals run OM(0) and tolerate no traitors", () => {
  const run = played(["set generals 3", "set order attack", "at 0s traitor g0 splits"], 4);
  expect(maxTraitors(3)).toBe(0);
  expect(verdicts(run)[0]).toBe("unknown");
  expect(run.world.counters.sent).toBe(2);
});

test.each([
  ["a cut link", "at 500ms cut g0>g1"],
  ["a crash", "at 1.5s crash g2"],
  ["a pause", "at 1.5s pause g1"],
  ["a clock that is off", "at 0s clock g1 +300ms"],
  ["a manually fired timer", "at 1.3s fire g3 roundEnd"],
  ["messages that take too long", "at 0s latency g1>g2 2s"],
])("%s counts as one traitor and is tolerated", (_, line) => {
  expect(verdicts(played(["set order attack", line], 4.5))).toEqual([
    "holds",
    ic2(line.includes("g0>")),
  ]);
});

test("a timer fired manually before the first order also makes its general disloyal", () => {
  const early = ["at 0s fire g2 nextOrder", "at 0s fire g2 roundEnd"];
  expect(verdicts(played(["seed 5630", "set m 0", ...early], 1.9))).not.toContain("violated");
});
