/** Tests that the metric explains why m is lower than its setting when there are too few generals. */
import { expect, test } from "vitest";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { scenario } from "./scenario.ts";

function rounds(...settings: readonly string[]) {
  const text = ["scenario byzantine-generals", "seed 1", ...settings].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  const metricValues = scenario.metrics.flatMap((metric, i) =>
    metric.read(run.world.metrics[i], run.world),
  );
  const { label, value } = metricValues.find(({ id }) => id === "bears")!;
  return `${label}: ${value}`;
}

test("a lower m comes with its reason", () => {
  expect(rounds()).toBe("rounds of reports: 1");
  expect(rounds("set generals 3")).toBe("rounds of reports (1 would need 4 generals): 0");
  expect(rounds("set m 2")).toBe("rounds of reports (2 would need 7 generals): 1");
  expect(rounds("set m 2", "rule enough-loyal off")).toBe("rounds of reports: 2");
  expect(rounds("set m 2", "set generals 7")).toBe("rounds of reports: 2");
});
