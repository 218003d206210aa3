/** Reproduces the two bugs in single-server changes. Each needs precise timing, so a script sets it up. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { scenario } from "./scenario.ts";

function played(lines: readonly string[]): string | null {
  const text = [`scenario ${scenario.id}`, ...lines].join("\n");
  return violatedInvariant(
    new Run(scenario, parseScript(text, scriptSchemaOf(scenario))),
    20 * SECOND,
  );
}

test("the 2015 preset loses a committed change only if the rule is off", () => {
  const preset = scenario.presets.find((entry) => entry.id === "bug-2015")!;
  const lines = "opens" in preset ? preset.opens : [];
  expect(played(lines)).toBe("leader-completeness");
  expect(played(lines.filter((line) => !line.startsWith("rule")))).toBe(null);
});

test("two concurrent changes split the cluster only if the rule is off", () => {
  const lines = [
    "set workload off",
    "at 300ms fire n1 electionTimeout",
    "at 800ms partition n1 n4 n5 a1 c1 | n2 n3",
    "at 850ms client a1 add n4",
    "at 1.3s client c1 add n5",
  ];
  expect(played(["rule commit-before-next-change off", ...lines])).toBe("leader-completeness");
  expect(played(lines)).toBe(null);
});
