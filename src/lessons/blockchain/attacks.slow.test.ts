/** Checks the lesson's statements about attacks against the metrics, the formulas, and the invariants. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { heightOf } from "../../protocols/nakamoto/chain.ts";
import { COUNTED } from "../../protocols/nakamoto/precomputed.ts";
import { attackMetric } from "../../protocols/nakamoto/metrics.ts";
import { chainIn } from "../../protocols/nakamoto/selectors.ts";
import { scenario } from "./scenario.ts";

function played(text: string, seconds: number): Run {
  const script = `scenario blockchain\n${text}`;
  const run = new Run(scenario, parseScript(script, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  return run;
}

function measured({ world }: Run, id: string): number {
  const i = scenario.metrics.findIndex((metric) => metric.id === attackMetric.id);
  return scenario.metrics[i]!.read(world.metrics[i], world).find((value) => value.id === id)!
    .value!;
}

/** Returns the coins in the log events that have this name. */
function coins(run: Run, eventName: string): Set<unknown> {
  const found = new Set<unknown>();
  for (const event of run.events(1, run.trace.last))
    if (event.type === "log" && event.data.name === eventName) found.add(event.data.data!["coin"]);
  return found;
}

test("an attack counts as won when the shop has lost the coin, even if the next attack has started", () => {
  const run = played("seed 4\nset share 30%\nset confirmations 1", 60);
  const won = coins(run, "reversed").size;
  const lost = new Set([...coins(run, "gave-up"), ...coins(run, "outpaced")]).size;
  expect(won).toBeGreaterThan(5);
  expect(measured(run, "attacks")).toBe(won + lost);
  expect(measured(run, "won")).toBeCloseTo((100 * won) / (won + lost), 1);
});

test("the attacker publishes only a branch that is longer than the shop’s, even if the goods arrive before the last block", () => {
  const settings = "set share 30%\nset confirmations 1\nset delay 10ms\nset interval 1s";
  let published = 0;
  for (const seed of [1, 2, 3]) {
    const run = played(`seed ${seed}\n${settings}`, 60);
    const logs = [...run.events(1, run.trace.last)].filter(
      (event) => event.type === "log" && event.data.name === "published",
    );
    for (const { time } of logs) {
      run.seek(time);
      const height = (id: string) => heightOf(chainIn(run.world.node(id).state)!);
      expect(height("mallory"), `seed ${seed}, ${time} µs`).toBeGreaterThan(height("shop"));
      published++;
    }
  }
  expect(published).toBeGreaterThan(5);
});

test("without confirmations three attacks out of four win, as the text says", () => {
  let [attacks, won] = [0, 0];
  for (let seed = 1; seed <= 5; seed++) {
    const run = played(`seed ${seed}\nrule confirmations off`, 150);
    attacks += measured(run, "attacks");
    won += (measured(run, "won") * measured(run, "attacks")) / 100;
  }
  const error = Math.sqrt((0.75 * 0.25) / attacks);
  expect(error).toBeLessThan(0.05);
  expect(Math.abs(won / attacks - 0.75)).toBeLessThan(3 * error);
});

test.each(COUNTED.filter(([confirmations]) => confirmations % 2 === 0))(
  "with %i confirmations attacks succeed at the precomputed rate",
  (confirmations, succeeded, all) => {
    let [attacks, won] = [0, 0];
    for (let seed = 1_001; seed <= 1_012; seed++) {
      const settings = `set share 30%\nset interval 1s\nset delay 10ms\nset confirmations ${confirmations}`;
      const run = played(`seed ${seed}\n${settings}`, 200);
      attacks += measured(run, "attacks");
      won += (measured(run, "won") * measured(run, "attacks")) / 100;
    }
    const share = succeeded / all;
    const error = Math.sqrt((share * (1 - share)) / attacks);
    expect(error).toBeLessThan(0.05);
    expect(Math.abs(won / attacks - share)).toBeLessThan(3 * error);
  },
);

const SHOP_CUT_OFF = `seed 3
  at 1s partition m1 m2 m3 m5 | m4 shop mallory
  at 150s heal`;

test("nothing is guaranteed for a shop that can reach only some of the miners", () => {
  const run = played(SHOP_CUT_OFF, 149);
  expect(coins(run, "reversed").size).toBeGreaterThan(0);
  const i = scenario.monitors.findIndex(({ id }) => id === "no-reversal");
  const { verdict, expert } = run.world.results[i]!;
  expect(verdict).toBe("unknown");
  expect(expert).toContain("Nothing was guaranteed");
});
