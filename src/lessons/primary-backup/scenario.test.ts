/** Tests that each preset does what its help says, across many seeds. */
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
  if ("opens" in chosen) throw new Error("expected a preset that applies to the current run");
  const lines = chosen.script(run.world).join("\n");
  for (const action of parseActions(lines, schema, run.time)) run.intervene(action);
}

/** Runs for 6 s, applies the presets 1.5 s apart, and then runs for `seconds` more. */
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
  test("a crash right after the acknowledgment loses the write only in asynchronous mode", () => {
    const quiet = (mode: string) =>
      after(["crash-after-answer"], seed, 6, `set replication ${mode}`, "set workload off");
    expect(lost(quiet("asynchronous"))).toBe(true);
    expect(lost(quiet("semi-synchronous"))).toBe(false);
    expect(lost(quiet("synchronous"))).toBe(false);
  });

  test("a crashed backup blocks writes only in synchronous mode", () => {
    const written = (mode: string) => {
      const run = after(["backup-down"], seed, 6, `set replication ${mode}`);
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

  test("a lagging backup isn’t promoted when logs are compared", () => {
    expect(lost(after(["lagging-backup", "crash-primary"], seed, 6))).toBe(false);
  });

  test("an isolated primary loses no acknowledged write if it waits for a backup", () => {
    const run = after(["isolate-primary"], seed, 6);
    expect(lost(run)).toBe(false);
    expect(presentPrimary(run.world)!.epoch).toBe(2);
    expect(lost(after(["isolate-primary"], seed, 6, "set replication asynchronous"))).toBe(true);
  });
});

test("promoting the first server to reply loses writes in only some seeds", () => {
  const outcomes = SEEDS.map((seed) =>
    lost(after(["lagging-backup", "crash-primary"], seed, 6, "rule longest-log off")),
  );
  expect(new Set(outcomes)).toEqual(new Set([true, false]));
});
