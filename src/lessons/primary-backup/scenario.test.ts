/** What the presets are for, and what the texts say of them, under many seeds and from the midst of a busy run. */
import { describe, expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseActions, parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { logOf, presentPrimary } from "../../protocols/primary-backup/selectors.ts";
import { scenario } from "./scenario.ts";

const SEEDS = Array.from({ length: 20 }, (_, i) => i + 1);
const schema = scriptSchemaOf(scenario);
const BEGIN = 6 * SECOND;

function act(run: Run, preset: string): void {
  const chosen = scenario.presets.find(({ id }) => id === preset)!;
  if ("opens" in chosen) throw new Error("a trouble, not a set-up");
  const lines = chosen.script(run.world).join("\n");
  for (const action of parseActions(lines, schema, run.time)) run.intervene(action);
}

/** A run that has gone on for 6 s, then presets 1.5 s apart, then so many seconds more. */
function after(presets: readonly string[], seed: number, seconds: number, ...settings: string[]) {
  const text = [`scenario ${scenario.id}`, `seed ${seed}`, ...settings].join("\n");
  const run = new Run(scenario, parseScript(text, schema));
  run.seek(BEGIN);
  for (const preset of presets) {
    act(run, preset);
    run.seek(run.time + 1.5 * SECOND);
  }
  run.seek(run.time + seconds * SECOND);
  return run;
}

function lost(run: Run): boolean {
  const monitor = scenario.monitors.findIndex(({ id }) => id === "no-lost-write");
  return run.world.results[monitor]?.verdict === "violated";
}

describe.each(SEEDS)("under seed %d", (seed) => {
  test("a crash right after the answer loses it under asynchronous replication, and only there", () => {
    const quiet = (way: string) =>
      after(["crash-after-answer"], seed, 6, `set replication ${way}`, "set workload off");
    expect(lost(quiet("asynchronous"))).toBe(true);
    expect(lost(quiet("semi-synchronous"))).toBe(false);
    expect(lost(quiet("synchronous"))).toBe(false);
  });

  test("a backup that is down stops a primary that waits for all, and nobody else", () => {
    const written = (way: string) => {
      const run = after(["backup-down"], seed, 6, `set replication ${way}`);
      const log = logOf(run.world.node(presentPrimary(run.world)!.id));
      const events = run.events(1, run.trace.last);
      const done = events.filter(
        (event) =>
          event.type === "return" &&
          event.data.outcome === "ok" &&
          event.data.operation.f === "write" &&
          event.time > BEGIN + SECOND,
      );
      return { done: done.length, log: log.length };
    };
    expect(written("synchronous").done).toBe(0);
    expect(written("semi-synchronous").done).toBeGreaterThan(0);
    expect(written("asynchronous").done).toBeGreaterThan(0);
  });

  test("one that lags is not promoted, if logs are compared", () => {
    expect(lost(after(["lagging-backup", "crash-primary"], seed, 6))).toBe(false);
  });

  test("a primary that is cut off acknowledges nothing that is lost, if it waits", () => {
    const run = after(["isolate-primary"], seed, 6);
    expect(lost(run)).toBe(false);
    expect(presentPrimary(run.world)!.epoch).toBe(2);
    expect(lost(after(["isolate-primary"], seed, 6, "set replication asynchronous"))).toBe(true);
  });
});

test("promoting the first to answer is wrong in some seeds, and right in others", () => {
  const outcomes = SEEDS.map((seed) =>
    lost(after(["lagging-backup", "crash-primary"], seed, 6, "rule longest-log off")),
  );
  expect(new Set(outcomes)).toEqual(new Set([true, false]));
});
