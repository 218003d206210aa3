/** What rests on disks: what the protocol promises, and the numbers of its clients’ requests. */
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

test("half a transaction after a disk was lost breaks no promise, and the judge says why", () => {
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

test("the lost disk of one who had no part in it excuses nothing", () => {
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

test("what was broken before a disk was lost stays broken", () => {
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

test("a rule is known by its earlier id, too: old links keep working", () => {
  const run = played("rule wait-when-uncertain off", 1);
  expect(run.world.settings.rules["wait-when-prepared"]).toBe(false);
});

test("a client that has lost its disk is not answered with what it asked for before", () => {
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
