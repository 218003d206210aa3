/** Checks the cost of a total order. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";
import fixture from "./costs.fixture.json";

/** Returns a run without faults in which each process makes one update. */
function calm(): Run {
  const lines = ["p", "q", "r"].map((id, i) => `at ${1 + 3 * i}s fire ${id} nextUpdate`);
  const text = [`scenario ${scenario.id}`, "set workload off", ...lines].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(12 * SECOND);
  return run;
}

test("an update takes n(n − 1) messages: one multicast and n − 1 acknowledgments to all", () => {
  const run = calm();
  expect(run.world.counters.sent).toBe(3 * 6);
  const metricValues = scenario.metrics.flatMap((metric, i) =>
    metric.read(run.world.metrics[i], run.world),
  );
  expect(metricValues.find(({ id }) => id === "messages")?.value).toBe(6);
  expect(metricValues.find(({ id }) => id === "everywhere")?.value).toBe(3);
});

test("with three processes, an update costs as many messages as Lamport’s mutual exclusion", () => {
  for (const [n, messages] of Object.entries(fixture.messages))
    expect(messages).toBe(3 * (Number(n) - 1));
  expect(calm().world.counters.sent / 3).toBe(fixture.messages["3"]);
});

test("an update among seven processes takes 42 messages", () => {
  const run = play(scenario, "set processes 7; set workload off; at 1s fire v nextUpdate", 3);
  expect(metricValueOf(run, "messages").value).toBe(42);
});

test("updates that wait for a crashed process count toward the waiting time", () => {
  expect(metricValueOf(play(scenario, "at 10s crash r", 30), "wait").value).toBeGreaterThan(5_000);
});
