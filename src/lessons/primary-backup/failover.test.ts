/** Tests how an old primary steps down, and how lost writes and recovery time are reported. */
import { expect, test } from "vitest";
import { SECOND, type LessonScenario } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { metricValueOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

function played(seconds: number, ...lines: readonly string[]): Run<LessonScenario> {
  const text = ["scenario primary-backup", "set workload off", ...lines].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  return run;
}

/** Cuts only the operator off from n1, so n2 becomes the primary and sends n1 its log. */
const CUT_FROM_OPERATOR = ["seed 6", "set replication asynchronous", "at 1.5s cut op-n1"];

test("a primary steps down at the first update of a newer epoch", () => {
  const run = played(5, ...CUT_FROM_OPERATOR, "at 4.3s client c1 write x 1");
  expect(run.world.node("n1").stateName).toMatch(/^backup/);
  const lost = run.world.results.map(({ verdict }) => verdict);
  expect(lost, "no write is acknowledged by the old primary and lost").not.toContain("violated");
});

test("the lab raises its alarm while a replaced primary still acts as one", () => {
  const { metric, atLeast } = scenario.lab!.alarms![0]!;
  const run = played(8, "seed 1", "at 1s partition n1 c1 | n2 n3 op c2");
  expect(metricValueOf(run, metric).value).toBe(atLeast);
});

test("the lab doesn't count an old primary's restart as a failover", () => {
  const counted = scenario.lab!.metrics.flatMap((one) => (one.type === "count" ? one.events : []));
  const run = played(12, "seed 1", "at 2s crash n1", "at 9s restart n1");
  const failovers = [...run.events(1, run.trace.last)].filter(
    (event) => event.type === "log" && counted.includes(event.data.name),
  );
  expect(failovers).toHaveLength(1);
});

test("a read from the new primary ends the outage", () => {
  const run = played(12, "seed 1", "at 2s crash n1", "at 6s client c1 read x");
  const rto = run.world.metrics
    .flatMap((state, i) => scenario.metrics[i]!.read(state, run.world))
    .find(({ id }) => id === "rto")!;
  expect(rto.tone).toBe("plain");
  expect(rto.value).toBeLessThan(6_000);
});

const MONITOR_INDEX = scenario.monitors.findIndex(({ id }) => id === "no-lost-write");

test("a violation stays reported after the replication mode changes", () => {
  const lose = ["seed 1", "rule wait-for-backup off", "at 2s cut n1-n2", "at 2s cut n1-n3"];
  const run = played(
    12,
    ...lose,
    "at 2.1s client c1 write x 1",
    "at 3s crash n1",
    "at 9s set replication asynchronous",
    "at 10s set replication synchronous",
  );
  expect(run.world.results[MONITOR_INDEX]?.verdict).toBe("violated");
});

test("nothing is guaranteed after a disk is wiped", () => {
  const run = played(
    12,
    "seed 1",
    "at 1s cut n1-n3",
    "at 2s client c1 write x 1",
    "at 4s crash n2",
    "at 4.1s crash n1",
    "at 4.2s restart n2 wiped",
  );
  expect(run.world.results[MONITOR_INDEX]).toMatchObject({ verdict: "unknown" });
});
