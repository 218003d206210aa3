/** Leases use monotonic clocks, so setting a wall clock changes nothing. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { scenario } from "./scenario.ts";

/** Alice crashes while she holds the lock, and Bob waits for it. */
const DIES = `scenario lock-lease
  seed 1
  set workload off
  at 1s fire alice nextTurn
  at 1.4s fire bob nextTurn
  at 1.95s crash alice`;

/** Returns the time and outcome of Bob's turn. */
function turnOfBob(...lines: readonly string[]) {
  const run = new Run(scenario, parseScript([DIES, ...lines].join("\n"), scriptSchemaOf(scenario)));
  expect(violatedInvariant(run, 12 * SECOND)).toBeNull();
  const end = run
    .events(1, run.world.lastEvent)
    .find((event) => event.type === "return" && event.node === "bob");
  return end?.type === "return" ? { time: end.time, outcome: end.data.outcome } : null;
}

test.each(["lock", "bob"])("setting the wall clock of %s doesn't change Bob's wait", (id) => {
  const usual = turnOfBob();
  expect(usual?.outcome).toBe("ok");
  for (const offset of ["-60s", "60s"])
    for (const at of ["2s", "5.7s", "6.3s"])
      expect(turnOfBob(`at ${at} clock ${id} ${offset}`), `${offset} at ${at}`).toEqual(usual);
});

test("a wiped client's new write isn't mistaken for a duplicate", () => {
  const text = `scenario lock-lease
    seed 1
    set workload off
    at 1s fire alice nextTurn
    at 5s crash alice
    at 5.1s restart alice wiped
    at 5.2s fire alice nextTurn`;
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(12 * SECOND);
  expect(run.world.counters.ok).toBe(2);
  expect(run.world.node("storage").disk["value"]).toBe(7);
});
