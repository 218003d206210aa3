/** Tests what the lesson's invariants detect, and what they report when the user breaks one of their assumptions. */
import { expect, test } from "vitest";
import { SECOND, type CheckResult, type Micros } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { scenario } from "./scenario.ts";

function resultAt(until: Micros, invariant: string, ...lines: readonly string[]): CheckResult {
  const text = [`scenario ${scenario.id}`, ...lines].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(until);
  return run.world.results[scenario.monitors.findIndex(({ id }) => id === invariant)]!;
}

test("a leader whose timers are on hold isn't blamed for not stepping down", () => {
  const { verdict, expert } = resultAt(
    9 * SECOND,
    "leader-has-quorum",
    "at 5s hold all",
    "at 5s hold timers",
    "at 9s fire n3 heartbeatInterval",
  );
  expect(verdict).toBe("unknown");
  expect(expert).toContain("timers were put on hold at 5.00 s");
});

test("a paused leader isn't blamed for not stepping down, even if a setting changes during the pause", () => {
  const text = `scenario ${scenario.id}
    at 500ms fire n5 electionTimeout
    at 3s pause n5
    at 7s set workload off
    at 8s resume n5`;
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(2.9 * SECOND);
  expect(run.world.node("n5").stateName).toBe("leader");
  expect(violatedInvariant(run, 12 * SECOND)).toBe(null);
});

test("a slow leader isn't blamed for a quorum check that is still queued", () => {
  for (const by of ["1s", "3s"])
    expect(
      resultAt(40 * SECOND, "leader-has-quorum", "seed 1", `at 5s slow n3 ${by}`).verdict,
      by,
    ).toBe("holds");
});

/** n4 votes for one candidate, crashes, and then gets a request from another candidate in the same term. */
const voteTwice = (restart: string) => [
  "at 5s rule pre-vote off",
  "at 5s cut n1-n2",
  "at 5s cut n1-n3",
  "at 5s cut n2-n5",
  "at 5s fire n1 electionTimeout",
  "at 5.1s fire n2 electionTimeout",
  "at 5.205s crash n4",
  `at 5.21s ${restart}`,
];

test("two leaders in one term after a disk wipe are outside the fault model", () => {
  const { verdict, expert } = resultAt(
    8 * SECOND,
    "election-safety",
    ...voteTwice("restart n4 wiped"),
  );
  expect(verdict).toBe("unknown");
  expect(expert).toContain("n4’s disk was wiped at 5.21 s");
  expect(resultAt(8 * SECOND, "election-safety", ...voteTwice("restart n4")).verdict).toBe("holds");
  expect(
    resultAt(8 * SECOND, "election-safety", "rule durable-vote off", ...voteTwice("restart n4"))
      .verdict,
  ).toBe("violated");
});

test("a partitioned server that keeps starting elections deposes the leader when it rejoins", () => {
  const back = [
    "seed 628",
    "rule pre-vote off",
    "rule check-quorum off",
    "set workload off",
    "at 2.1s client c1 write x Rome",
    "at 3.2s partition n2 | n1 n3 n4 n5 c1",
    "at 3.3s client c1 write x Oslo",
    "at 8s heal",
  ];
  const { verdict, nodes } = resultAt(14 * SECOND, "healthy-leader-stays", ...back);
  expect(verdict).toBe("violated");
  expect(nodes).toEqual(["n2", "n3"]);
});
