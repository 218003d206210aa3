/** Compares simulated searches with Dean and Barroso's formula, 1 − (1 − p)ⁿ. The reference's table used five seeds. */
import { expect, test } from "vitest";
import { SECOND, type Illustration } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { latency, searches, type Readers } from "../../protocols/scatter-gather/metrics.ts";
import { scenario } from "./scenario.ts";

const runs = import.meta.glob<string>("./runs/*.txt", {
  query: "?raw",
  import: "default",
  eager: true,
});

/** Creates a run without monitors, which is faster. */
const runOf = (text: string) =>
  new Run({ ...scenario, monitors: [] }, parseScript(text, scriptSchemaOf(scenario)));
const contextOf = ({ world }: Run) => world.metrics[0] as ReturnType<typeof latency.start>;

/** Returns the fractions of slow searches and of extra queries, over 1,000 searches per seed. */
function measure(seeds: number, lines: string) {
  const all = Array.from({ length: seeds }, (_, i) => {
    const run = runOf(`scenario scatter-gather\nseed ${i + 1}\nset servers 100\n${lines}`);
    while (contextOf(run).ended.length < 1_000) run.seek(run.time + 20 * SECOND);
    return contextOf(run).ended;
  }).flat();
  const slow = all.filter(({ time }) => time > SECOND).length / all.length;
  const extra = all.reduce((sum, { hedges, fanOut }) => sum + hedges / fanOut, 0) / all.length;
  console.log(`${all.length} searches: ${slow} slow, ${extra.toFixed(4)} extra queries`);
  return { slow, extra };
}

test("63% of searches are slow at a fan-out of 100", () => {
  expect(Math.abs(measure(1, "rule hedge off").slow - 0.633968)).toBeLessThan(0.028);
});

test("10% of searches are slow at a fan-out of 10", () => {
  expect(Math.abs(measure(2, "rule hedge off\nset fan-out 10").slow - 0.0956179)).toBeLessThan(
    0.017,
  );
});

test("with hedging, 1% of searches are slow, for 1% more queries", () => {
  const { slow, extra } = measure(1, "");
  expect(Math.abs(slow - 0.00995066)).toBeLessThan(0.0057);
  expect(Math.abs(extra - 0.01)).toBeLessThan(0.001);
});

test.each([
  ["3-many-searches", 358.8, ["63%", "63.4%"]],
  ["6-hedged-searches", 266, ["1%", "1%", "1.1%", "1%"]],
  ["6-often-slow", 383.2, ["65.5%", "63.4%", "9.7%", "10%"]],
])("the figure of %s matches its caption", (name, seconds, cells) => {
  const run = runOf(runs[`./runs/${name}.txt`]!);
  run.seek(seconds * SECOND);
  const { facts } = searches.figure!(contextOf(run), run.world) as Illustration<Readers>;
  expect(facts.times).toHaveLength(200);
  const shown = [facts.slow, facts.extra].flatMap((share) => (share === null ? [] : `${share}%`));
  // The cells alternate between a measured value and the formula's, which only the bar chart shows.
  expect(shown).toEqual(cells.filter((_, i) => i % 2 === 0));
  const bars = latency.figure!(contextOf(run), run.world);
  expect(bars?.type === "bars" && bars.below?.match(/[\d.]+%/g)).toEqual(cells);
});
