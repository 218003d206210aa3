/** The two bugs of single-server changes: each needs its coincidences, which a script brings about. */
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

test("the set-up of 2015 loses a committed change, and with the rule on it does not", () => {
  const preset = scenario.presets.find((entry) => entry.id === "bug-2015")!;
  const lines = "opens" in preset ? preset.opens : [];
  expect(played(lines)).toBe("leader-completeness");
  expect(played(lines.filter((line) => !line.startsWith("rule")))).toBe(null);
});

test("two changes at once make two clusters, and with the rule on they do not", () => {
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
