/** Regression tests: a wiped disk or a wrong clock must explain only the violations that it caused. */
import { expect, test } from "vitest";
import type { CheckResult } from "#sdk";
import { Run } from "../sim/run.ts";
import { parseScript } from "../sim/script.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { scenario as cap } from "./cap/scenario.ts";
import { scenario as lockLease } from "./lock-lease/scenario.ts";
import { scenario as quorum } from "./quorum/scenario.ts";

function result(scenario: typeof cap, id: string, lines: string): CheckResult {
  const script = parseScript(`scenario ${scenario.id}\n${lines}`, scriptSchemaOf(scenario));
  const run = new Run(scenario, script);
  run.seek(script.until!);
  return run.world.results[run.scenario.monitors.findIndex((monitor) => monitor.id === id)]!;
}

test("a violation that the settings allow isn't blamed on a wiped disk", () => {
  const stale = result(
    cap,
    "linearizable",
    `set mode AP
    set workload off
    at 1s crash n5
    at 2s restart n5 wiped
    at 3s client c1 write x A via n1
    at 3.1s client c2 read x via n3
    until 6s`,
  );
  expect(stale).toMatchObject({ verdict: "violated", guaranteed: false });
  expect(stale.expert).not.toContain("disk");
});

test("an out-of-model violation doesn't hide a later real one", () => {
  const lost = result(
    lockLease,
    "lost-update",
    `seed 1
    set workload off
    latency alice-lock 100ms
    latency bob-lock 100ms
    latency alice-storage 100ms
    latency bob-storage 100ms
    at 1s fire alice nextTurn
    at 2s crash storage
    at 2.1s restart storage wiped
    at 10s fire alice nextTurn
    at 10.3s fire bob nextTurn
    at 11.2s rule fencing-token off
    at 11.3s latency alice>storage 5s
    until 24s`,
  );
  expect(lost.verdict).toBe("violated");
  expect(lost.eli5).toContain("alice");
});

test("if two wrong clocks cause a violation, the explanation names only those two", () => {
  const missed = result(
    quorum,
    "last-write",
    `seed 9
    set workload off
    at 100ms clock n5 +1ms
    at 200ms clock n2 +3s
    at 300ms clock n3 -3s
    at 900ms cut n2-n3
    at 1s client c1 write x A
    at 2s heal
    at 2s client c2 write x B
    at 4s client c3 read x
    until 5s`,
  );
  expect(missed.verdict).toBe("unknown");
  expect(missed.expert).toMatch(/n2’s clock .* n3’s clock/);
  expect(missed.expert).not.toContain("n5");
});
