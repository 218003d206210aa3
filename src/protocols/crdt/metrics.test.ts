import { expect, test } from "vitest";
import { SECOND, type LessonScenario, type MetricValue } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { agreement, load } from "./metrics.ts";
import { replicas } from "./testing/replicas.ts";

const scenario: LessonScenario = { ...replicas, metrics: [agreement, load] };

/** Returns the metric values after running a script for `seconds`, by ID. */
function metricValues(
  seconds: number,
  ...lines: readonly string[]
): Record<string, MetricValue["value"]> {
  const text = ["scenario replicas", "seed 1", "set workload off", ...lines].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  return Object.fromEntries(
    scenario.metrics
      .flatMap((metric, i) => metric.read(run.world.metrics[i], run.world))
      .map(({ id, value }) => [id, value]),
  );
}

const APART = [
  "set spread op-based",
  "at 1s partition n1 c1 | n2 c2 | n3",
  "at 2s client c1 add cart milk",
  "at 2s client c2 add cart tea",
];

test("only replicas with equal values count as agreeing", () => {
  expect(metricValues(1, ...APART)["alike"]).toBe(3);
  expect(metricValues(3, ...APART)["alike"]).toBe(1);
  expect(metricValues(6, ...APART, "at 4s heal")["alike"]).toBe(3);
  expect(
    metricValues(3, "at 1s partition n1 c1 | n2 n3", "at 2s client c1 add cart milk")["alike"],
  ).toBe(2);
});

test("an update's delay ends when the last replica applies it", () => {
  expect(metricValues(3, ...APART)["everywhere"]).toBeNull();
  // Links take 10 ms.
  expect(
    metricValues(2, "set spread op-based", "at 1s client c1 add cart milk")["everywhere"],
  ).toBe(10);
  expect(metricValues(6, ...APART, "at 4s heal")["everywhere"]).toBeGreaterThan(2_000);
});

test("traffic is counted separately for each kind of replication", () => {
  const add = (name: string) => `client c1 add cart ${name}`;
  const lines = [
    "set spread op-based",
    `at 1s ${add("a")}`,
    "at 2s set spread state-based",
    ...Array.from({ length: 10 }, (_, i) => `at ${3 + i}s ${add(`x${i}`)}`),
  ];
  const early = metricValues(2, ...lines);
  expect(early["op-based"]).toBeGreaterThan(100);
  expect(early["state-based"]).toBeNull();
  const late = metricValues(14, ...lines);
  expect(late["op-based"]).toBe(early["op-based"]);
  // A state message carries everything, but an operation carries only itself.
  expect(late["state-based"]).toBeGreaterThan(late["op-based"]!);
});
