/** What breakers and budgets do when messages are late or lost and the server is well. */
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

test("a link that stalls is a trigger, and no overload that sustains itself", () => {
  const run = play("seed 2", "at 12s delay m300 5s");
  expect(violatedInvariant(run, 40 * SECOND)).toBe(null);
});

test.each([{ lines: [] }, { lines: ["at 20s duplication all 0%"] }])(
  "doubled messages are a trigger for as long as they last $lines",
  ({ lines }) => {
    const run = play("set load 70%", "at 1s duplication all 100%", ...lines);
    expect(violatedInvariant(run, 40 * SECOND)).toBe(null);
  },
);

test("with a nearly idle server and 20 % loss, breaker and budget cost four answers in ten", () => {
  const seeds = Array.from({ length: 12 }, (_, i) => i + 1);
  /** The share of answered requests, and of those refused although the server had a worker free. */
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
