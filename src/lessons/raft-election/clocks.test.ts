/** Tests that elections use monotonic time, so wall clocks don't affect them. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { leaderOf } from "../../protocols/raft/selectors.ts";
import { scenario } from "./scenario.ts";

function played(...lines: readonly string[]): Run {
  const text = [`scenario ${scenario.id}`, "seed 1", ...lines].join("\n");
  return new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
}

test("a crashed leader is still replaced after three followers' clocks are set back by a minute", () => {
  const set = ["n1", "n2", "n4"].map((id) => `at 5s clock ${id} -60s`);
  const [right, wrong] = [played("at 5s crash n3"), played(...set, "at 5s crash n3")];
  for (const run of [right, wrong]) expect(violatedInvariant(run, 12 * SECOND)).toBe(null);
  expect(leaderOf(right.world)).not.toBe(null);
  expect(leaderOf(wrong.world)).toBe(leaderOf(right.world));
});

test("a follower whose clock is set forward still refuses to depose a live leader", () => {
  const run = played(
    "at 5s clock n1 60s",
    "at 5.3s clock n2 60s",
    "at 5.3s fire n4 electionTimeout",
  );
  run.seek(5 * SECOND);
  const leader = leaderOf(run.world);
  expect(violatedInvariant(run, 12 * SECOND)).toBe(null);
  expect(leaderOf(run.world)).toBe(leader);
});
