/** Runs that show what CRDTs don't guarantee. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { valuesHeld } from "../../protocols/crdt/selectors.ts";
import { scenario } from "./scenario.ts";
import { ISOLATE_REPLICAS } from "./presets.ts";

function played(lines: readonly string[], seconds: number): Run {
  const text = ["scenario crdt", ...lines].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  return run;
}

const QUIET = ["seed 1", "set workload off", `at 1s ${ISOLATE_REPLICAS}`];

/** Types two words concurrently at the same position, one letter per second, and returns the merged text. */
function typed(first: string, second: string, position: (i: number) => string): string {
  const lines = first
    .split("")
    .flatMap((letter, i) => [
      `at ${2 + i}s client c1 insert story ${letter}${position(i)}`,
      `at ${2 + i}s client c2 insert story ${second[i]}${position(i)}`,
    ]);
  const run = played([...QUIET, ...lines, "at 7s heal"], 14);
  return valuesHeld(run.world.node("n3"))["story"]!;
}

test("words that are typed forward stay whole, but words that are typed backward interleave", () => {
  expect(typed("abc", "xyz", (i) => `@${i}`)).toBe("xyzabc");
  expect(typed("cba", "zyx", () => "@0")).toBe("xaybzc");
});

test("the preset shows the interleaving", () => {
  const preset = scenario.presets.find(({ id }) => id === "type-backwards")!;
  const run = played("opens" in preset ? preset.opens : [], 14);
  expect(valuesHeld(run.world.node("n1"))["story"]).toBe("xaybzc");
});

test("selling one cake twice violates an invariant that isn't guaranteed", () => {
  const sales = ["at 2s client c1 decrement stock", "at 2s client c2 decrement stock"];
  const run = played(
    [
      "seed 1",
      "set workload off",
      "at 100ms client c1 increment stock",
      `at 1.5s ${ISOLATE_REPLICAS}`,
      ...sales,
      "at 3s heal",
    ],
    10,
  );
  const i = scenario.monitors.findIndex(({ id }) => id === "never-below-zero");
  expect(run.world.results[i]).toMatchObject({ verdict: "violated" });
  expect(scenario.monitors[i]!.guaranteed!(run.world.settings)).toBe(false);
});

test("the metric counts a write that loses to a concurrent one", () => {
  const titles = ["at 2s client c1 assign title red", "at 2s client c2 assign title blue"];
  const lost = (run: Run) =>
    scenario.metrics
      .flatMap((metric, i) => [...metric.read(run.world.metrics[i], run.world)])
      .find(({ id }) => id === "lost-writes")!.value;
  expect(lost(played([...QUIET, ...titles, "at 3s heal"], 10))).toBe(1);
  const inTurn = ["seed 1", "set workload off", titles[0]!, "at 5s client c2 assign title blue"];
  expect(lost(played(inTurn, 10))).toBe(0);
});
