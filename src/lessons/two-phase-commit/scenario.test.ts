/** Tests that each preset does what its text says, under many seeds and in the middle of a busy run. */
import { describe, expect, test } from "vitest";
import { SECOND } from "#sdk";
import { testSize } from "../../../tools/vite/test-tiers.ts";
import { Run } from "../../sim/run.ts";
import { parseActions, parseScript } from "../../sim/script.ts";
import { FAULT_DURATION, runWithFaults } from "../../sim/testing/faulty-run.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { coordinatorIn, participantIn } from "../../protocols/two-phase-commit/selectors.ts";
import { scenario } from "./scenario.ts";

const SEEDS = Array.from({ length: testSize(3, 20) }, (_, i) => i + 1);
const schema = scriptSchemaOf(scenario);

/** Runs for 12 s, applies a preset, and runs for 9 s more. */
function after(preset: string, seed: number, ...settings: readonly string[]): Run {
  const text = [`scenario ${scenario.id}`, `seed ${seed}`, ...settings].join("\n");
  const run = new Run(scenario, parseScript(text, schema));
  run.seek(12 * SECOND);
  const chosen = scenario.presets.find(({ id }) => id === preset)!;
  if ("opens" in chosen) throw new Error("expected a preset that applies to the current run");
  const lines = chosen.script(run.world).join("\n");
  for (const action of parseActions(lines, schema, run.time)) run.intervene(action);
  run.seek(21 * SECOND);
  return run;
}

function stateNames(run: Run): readonly string[] {
  return run.world.nodes.filter((node) => participantIn(node)).map(({ stateName }) => stateName);
}

function broken(run: Run): readonly string[] {
  return scenario.monitors
    .filter((_, i) => run.world.results[i]?.verdict === "violated")
    .map(({ id }) => id);
}

/** Returns each participant's status for its last transaction. */
function outcomes(run: Run): readonly string[] {
  return run.world.nodes.flatMap((node) => participantIn(node)?.entries.at(-1)?.status ?? []);
}

describe.each(SEEDS)("under seed %d", (seed) => {
  test.each(["coordinator", "cooperative"])(
    "all are blocked, whichever node is asked (%s)",
    (asked) => {
      const run = after("block-everyone", seed, `set termination ${asked}`);
      expect(stateNames(run)).toEqual(["prepared.blocked", "prepared.blocked", "prepared.blocked"]);
      expect(broken(run)).toEqual([]);
    },
  );

  test("with cooperative termination, a peer that knows the decision unblocks the rest", () => {
    const alone = after("one-is-told", seed);
    expect(stateNames(alone)).toEqual(["working", "prepared.blocked", "prepared.blocked"]);
    const together = after("one-is-told", seed, "set termination cooperative");
    expect(outcomes(together)).toEqual(["commit", "commit", "commit"]);
    expect([...broken(alone), ...broken(together)]).toEqual([]);
  });

  test("restarts are safe when votes and decisions are logged", () => {
    for (const preset of ["nap-after-voting", "nap-after-deciding"]) {
      const run = after(preset, seed);
      expect(outcomes(run)).toEqual(["commit", "commit", "commit"]);
      expect(broken(run)).toEqual([]);
    }
  });

  test("an unlogged vote or decision causes a mixed outcome", () => {
    const vote = after("nap-after-voting", seed, "rule log-before-vote off");
    expect(outcomes(vote)).toEqual(["commit", "abort", "commit"]);
    expect(broken(vote)).toEqual(["ac1"]);
    const decision = after("nap-after-deciding", seed, "rule log-before-decide off");
    expect(outcomes(decision)).toEqual(["commit", "abort", "abort"]);
    expect(broken(decision)).toEqual(["ac1", "ac2"]);
  });

  test("a heuristic abort avoids blocking but can be wrong", () => {
    const free = after("block-everyone", seed, "rule wait-when-prepared off");
    expect(stateNames(free)).toEqual(["working", "working", "working"]);
    expect(broken(free)).toEqual([]);
    const wrong = after("one-is-told", seed, "rule wait-when-prepared off");
    expect(outcomes(wrong)).toEqual(["commit", "abort", "abort"]);
    expect(broken(wrong)).toEqual(["ac1"]);
  });
});

test("bookings still commit under random faults", () => {
  let commits = 0;
  for (let seed = 1; seed <= 10; seed++) {
    const run = runWithFaults(scenario, seed);
    run.seek(FAULT_DURATION);
    const transactions = coordinatorIn(run.world.node("tm"))?.transactions ?? [];
    commits += transactions.filter(({ decision }) => decision === "commit").length;
  }
  expect(commits).toBeGreaterThan(10);
});
