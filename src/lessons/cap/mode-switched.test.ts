/** Tests that the checks still cover the whole history when the mode changes during a run. */
import { expect, test } from "vitest";
import { historyOf, operationsIn, SECOND } from "#sdk";
import { check } from "../../checker/offline/check.ts";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import type { TraceEventOf } from "../../sim/trace.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { scenario } from "./scenario.ts";

const SCRIPT = `scenario cap
  seed 1
  set workload off
  at 583.35ms client c1 write x 7
  at 2.24155s client c2 read x
  at 4.24145s partition n1 n2 c1 | n3 n4 n5 c2
  at 10.491s set mode AP
  at 12.366s client c1 write x 5
  at 14.2826s client c2 read x
  at 15.89915s heal
  at 16.6657s client c2 read x
  at 18s set mode CP
  at 19s client c2 read x`;

test("a stale read after the switch ends linearizability for good, with the true reason", () => {
  const run = new Run(scenario, parseScript(SCRIPT, scriptSchemaOf(scenario)));
  run.seek(22 * SECOND);
  const events = run.events(1, run.trace.last);
  const verdicts = events.filter(
    (event): event is TraceEventOf<"verdict"> =>
      event.type === "verdict" && event.data.monitor === "linearizable",
  );
  expect(verdicts).toHaveLength(1);
  const [{ time, data }] = verdicts as [TraceEventOf<"verdict">];
  expect(Math.floor(time / SECOND)).toBe(14);
  expect(data.guaranteed).toBe(false);
  expect(data.result.expert).toMatch(
    /^c2 read x = 7 at .* c1.s write of 5 had been acknowledged at /,
  );
  const verdict = check(historyOf(operationsIn(events)));
  expect(verdict.answer).toBe("no");
  expect(verdict.eli5).toMatch(
    /^c2 read 7 \(x\) at .* c1 had been told at .* its write of 5 was done\.$/,
  );
});

test("what CP has stored at a majority alone is not held against AP", () => {
  const text = `scenario cap
    seed 1240
    at 100ms set workload off
    at 1s client c1 write x s535
    at 1s partition n4 | n1 n3
    at 2s set mode AP
    at 2s heal`;
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(20 * SECOND);
  const index = scenario.monitors.findIndex(({ id }) => id === "eventual");
  expect(run.world.results[index]).toMatchObject({ verdict: "unknown", guaranteed: false });
});
