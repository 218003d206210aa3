/** Tests how breakers and budgets behave when the server is healthy but messages are late or lost. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { scenario } from "./scenario.ts";

function play(...lines: readonly string[]): Run {
  const text = ["scenario circuit-breaker", ...lines].join("\n");
  return new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
}

test("a delayed message counts as a trigger, not as a self-sustaining overload", () => {
  const run = play("seed 2", "at 12s delay m300 5s");
  expect(violatedInvariant(run, 40 * SECOND)).toBe(null);
});

test.each([{ lines: [] }, { lines: ["at 20s duplication all 0%"] }])(
  "duplication counts as a trigger while it lasts $lines",
  ({ lines }) => {
    const run = play("set load 70%", "at 1s duplication all 100%", ...lines);
    expect(violatedInvariant(run, 40 * SECOND)).toBe(null);
  },
);

test("with light load and 20% loss, the breaker and budget fail about 40% of requests", () => {
  const seeds = Array.from({ length: 12 }, (_, i) => i + 1);
  /** Returns the fraction of requests that succeeded, and the percentage rejected despite a free worker. */
  const answered = (...rules: readonly string[]) => {
    let [ok, failed, needless] = [0, 0, 0];
    for (const seed of seeds) {
      const run = play(`seed ${seed}`, "set load 30%", ...rules, "at 0s loss all 20%");
      run.seek(20 * SECOND);
      ok += run.world.counters.ok;
      failed += run.world.counters.failed;
      needless += scenario.metrics[0]!.read(run.world.metrics[0], run.world).find(
        ({ id }) => id === "needless",
      )!.value!;
    }
    return { share: ok / (ok + failed), needless: needless / seeds.length };
  };
  const defended = answered();
  expect(defended.share).toBeGreaterThan(0.5);
  expect(defended.share).toBeLessThan(0.7);
  expect(defended.needless).toBeGreaterThan(10);
  const bare = answered("rule breaker off", "rule retry-budget off");
  expect(bare.share).toBeGreaterThan(0.97);
  expect(bare.needless).toBe(0);
});
