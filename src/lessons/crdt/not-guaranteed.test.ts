/** What replicated types do not promise, in runs that show it. */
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

/** Both words are typed at once at the same place, one letter a second. */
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

test("what is typed forwards in a row stays in a row; typed backwards, two words get mixed", () => {
  expect(typed("abc", "xyz", (i) => `@${i}`)).toBe("xyzabc");
  expect(typed("cba", "zyx", () => "@0")).toBe("xaybzc");
});

test("the preset shows just that", () => {
  const preset = scenario.presets.find(({ id }) => id === "type-backwards")!;
  const run = played("opens" in preset ? preset.opens : [], 14);
  expect(valuesHeld(run.world.node("n1"))["story"]).toBe("xaybzc");
});

test("one cake is sold twice: the stock falls below zero, and nobody had promised otherwise", () => {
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

test("of two titles that were both “done” one is lost, and a reading says so", () => {
  const titles = ["at 2s client c1 assign title red", "at 2s client c2 assign title blue"];
  const lost = (run: Run) =>
    scenario.metrics
      .flatMap((metric, i) => [...metric.read(run.world.metrics[i], run.world)])
      .find(({ id }) => id === "lost-writes")!.value;
  expect(lost(played([...QUIET, ...titles, "at 3s heal"], 10))).toBe(1);
  const inTurn = ["seed 1", "set workload off", titles[0]!, "at 5s client c2 assign title blue"];
  expect(lost(played(inTurn, 10))).toBe(0);
});
