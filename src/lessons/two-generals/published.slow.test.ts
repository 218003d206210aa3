/** Compares simulated nights with the formula and with the numbers in the lesson. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { tally, type Tried } from "../../protocols/two-generals/metrics.ts";
import { outcomeProbabilities } from "../../protocols/two-generals/probabilities.ts";
import { scenario } from "./scenario.ts";
import { dawnOf } from "../../protocols/two-generals/schedule.ts";

/** Plays a script and counts the outcomes of its first nights. */
function countedIn(text: string, nights: number): Tried {
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(dawnOf(nights, run.world.settings));
  const state = run.world.metrics[scenario.metrics.indexOf(tally as never)];
  return (state as { readonly tried: readonly Tried[] }).tried[0]!;
}

const counted = (nights: number, ...lines: readonly string[]): Tried =>
  countedIn([`scenario ${scenario.id}`, "seed 1", ...lines].join("\n"), nights);

const NIGHTS = 4_000;
/** Returns three standard deviations of a fraction that is measured over `NIGHTS` nights. */
const tolerance = (fraction: number): number => 3 * Math.sqrt((fraction * (1 - fraction)) / NIGHTS);

test.each([
  { loss: 0.1, confirmations: 1, alone: 0.09, nobody: 0.1 },
  { loss: 0.1, confirmations: 10, alone: 0.0348678, nobody: 0.651322 },
  { loss: 0.01, confirmations: 10, alone: 0.00904382, nobody: 0.0956179 },
])("$loss lost, $confirmations acknowledgments", ({ loss, confirmations, alone, nobody }) => {
  const probabilities = outcomeProbabilities(loss, confirmations);
  expect(probabilities.alone).toBeCloseTo(alone, 6);
  expect(probabilities.nobody).toBeCloseTo(nobody, 6);
  const run = counted(NIGHTS, `set confirmations ${confirmations}`, `loss all ${100 * loss}%`);
  expect(run.both + run.alone + run.nobody).toBe(NIGHTS);
  expect(Math.abs(run.alone / NIGHTS - alone)).toBeLessThan(tolerance(alone));
  expect(Math.abs(run.nobody / NIGHTS - nobody)).toBeLessThan(tolerance(nobody));
});

const numbers = scenario.parameters.find(({ id }) => id === "confirmations")!.values;
test.each(numbers)(
  "with $value acknowledgments, losing the last message leaves one general alone",
  (k) => {
    const number = Number(k.value);
    const night = counted(
      1,
      `set confirmations ${number}`,
      "latency all 100ms",
      `at ${1_001 + 100 * number}ms drop m${number + 1}`,
    );
    expect(night).toMatchObject({ both: 0, alone: 1, nobody: 0 });
  },
);

test.each([
  { run: "5-one-confirmation", alone: 91, nobody: 95 },
  { run: "5-ten-confirmations", alone: 36, nobody: 638 },
  { run: "6-a-thousand-nights", alone: 0, nobody: 0 },
])("the captions match the counts in $run", ({ run, alone, nobody }) => {
  const text = readFileSync(new URL(`runs/${run}.txt`, import.meta.url), "utf8");
  expect(countedIn(text, 1_000)).toMatchObject({ alone, nobody });
});

test("a night without a plan is not counted as one without acknowledgments", () => {
  expect(counted(2, "at 0.9s crash g1", "at 1.1s restart g1")).toMatchObject({
    confirmations: 1,
    both: 1,
    nobody: 0,
  });
});
