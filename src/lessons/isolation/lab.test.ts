/** Tests that the clicks that the lab suggests cause the anomaly that each level allows. */
import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["serializable", 2, 0],
  ["read-committed", 1, 1],
  ["snapshot-isolation", 1, 0],
  ["snapshot-isolation", 2, 1],
])("at %s, %d clicks on each doctor cause %d anomalies", (level, clicks, anomalies) => {
  const requests = lab
    .requests!["*"]!.slice(0, clicks)
    .flatMap((task, i) => [
      `at ${1 + 3 * i}s client ann ${task}`,
      `at ${1.3 + 3 * i}s client bob ${task}`,
    ]);
  const script = [`set isolation ${level}`, "set workload off", ...requests].join("; ");
  expect(metricValueOf(play(scenario, script, 7), "anomalies").value).toBe(anomalies);
});
