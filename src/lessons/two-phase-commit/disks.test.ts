/** Tests what happens to the guarantees and to request numbers when a disk is wiped. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { coordinatorIn } from "../../protocols/two-phase-commit/selectors.ts";
import { scenario } from "./scenario.ts";

function played(lines: string, seconds: number): Run {
  const text = `scenario two-phase-commit\nseed 1\nset workload off\n${lines}`;
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  return run;
}

function result(run: Run, id: string) {
  return run.world.results[scenario.monitors.findIndex((monitor) => monitor.id === id)]!;
}

test("a mixed outcome after a disk is wiped is reported as outside the model", () => {
  const run = played(
    `at 1s client c1 book mon
    at 1.295s crash p2
    at 1.335s restart p2 wiped`,
    6,
  );
  const { verdict, expert } = result(run, "ac1");
  expect(verdict).toBe("unknown");
  expect(expert).toMatch(/T1 was committed at .* and aborted at p2/);
  expect(expert).toMatch(/nothing was guaranteed/i);
});

test("wiping an uninvolved node's disk doesn't excuse a violation", () => {
  const run = played(
    `rule unanimity off
    set unwilling p2
    at 300ms crash p3
    at 400ms restart p3 wiped
    at 1s client c1 book mon`,
    6,
  );
  expect(result(run, "ac1").verdict).toBe("violated");
});

test("a violation that happened before the wipe still counts", () => {
  const run = played(
    `rule unanimity off
    set unwilling p2
    at 1s client c1 book mon
    at 3s crash p3
    at 3.1s restart p3 wiped`,
    6,
  );
  expect(result(run, "ac1").verdict).toBe("violated");
});

test("old links can still use a rule's earlier ID", () => {
  const run = played("rule wait-when-uncertain off", 1);
  expect(run.world.settings.rules["wait-when-prepared"]).toBe(false);
});

test("a wiped client doesn't get the result of an earlier request", () => {
  const run = played(
    `at 1s client c1 book mon
    at 3s crash c1
    at 3.1s restart c1 wiped
    at 3.2s client c1 book tue`,
    6,
  );
  const days = coordinatorIn(run.world.node("tm"))!.transactions.map(({ day }) => day);
  expect(days).toEqual(["mon", "tue"]);
});
