/** Tests that a lease counts only acknowledgments sent in lease mode, and that it ignores the wall clock. */
import { expect, test } from "vitest";
import { MILLISECOND, formatDuration, SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { leaderOf, raftOf } from "../../protocols/raft/selectors.ts";
import { leaseHolds } from "../../protocols/raft/reads.ts";
import { scenario } from "./scenario.ts";

function played(...lines: readonly string[]): Run {
  const text = [`scenario ${scenario.id}`, ...lines].join("\n");
  return new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
}

test("acknowledgments from before the switch to lease mode don't grant a lease", () => {
  const run = played("seed 1", "at 6s set reads lease");
  run.seek(6 * SECOND);
  const leader = () => raftOf(run.world.node(leaderOf(run.world)!))!;
  expect(leaseHolds(leader(), 6 * SECOND)).toBe(false);
  run.seek(7 * SECOND);
  expect(leaseHolds(leader(), 7 * SECOND)).toBe(true);
});

test("reads stay linearizable if lease mode starts during an election", () => {
  for (let seed = 1; seed <= 10; seed++) {
    for (let ms = 0; ms < 4_000; ms += 200) {
      const changedAt = formatDuration(8 * SECOND + ms * MILLISECOND);
      const run = played(
        `seed ${seed}`,
        "at 300ms fire n1 electionTimeout",
        "at 5s partition n1 c1 | n2 n3 c2",
        `at ${changedAt} set reads lease`,
      );
      expect(violatedInvariant(run, 14 * SECOND), `seed ${seed}, ${changedAt}`).toBe(null);
    }
  }
});

test("a leader's lease does not grow when its wall clock is set back", () => {
  const text = (clock: string) => [
    "seed 1",
    "set reads lease",
    "at 300ms fire n1 electionTimeout",
    clock,
    "at 5s partition n1 c1 | n2 n3 c2",
  ];
  expect(violatedInvariant(played(...text("at 5s clock n1 -60s")), 14 * SECOND)).toBe(null);
});
