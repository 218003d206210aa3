/** Tests when nodes stop spreading a rumor, and when the metrics report a residue. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { isInfective } from "../../protocols/epidemic/selectors.ts";
import { scenario } from "./scenario.ts";

function played(lines: readonly string[], seconds: number): Run {
  const text = ["scenario gossip", ...lines].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  return run;
}

function metricOf({ world }: Run, id: string): number | null {
  const metricValues = scenario.metrics[0]!.read(world.metrics[0], world);
  return metricValues.find((metric) => metric.id === id)!.value;
}

const HALVES = `partition ${Array.from({ length: 20 }, (_, i) => `${i === 10 ? "| " : ""}n${i + 1}`).join(" ")}`;

test("nodes on one side of a partition stop spreading, because lost messages don’t reset the count", () => {
  const alone = ["rule anti-entropy off", "set members 20", "set k 2", `at 500ms ${HALVES}`];
  for (const seed of [3, 4, 8]) {
    const run = played([`seed ${seed}`, ...alone], 13);
    const infective = run.world.nodes.filter(({ state }) => isInfective(state));
    expect(
      infective.map(({ spec }) => spec.id),
      `seed ${seed}`,
    ).toEqual([]);
  }
});

const LARGE = ["seed 1", "set members 1000", "set k 1"];

test("the residue is reported only if anti-entropy hasn’t helped", () => {
  expect(metricOf(played(LARGE, 13), "residue")).toBe(null);
  const alone = played([...LARGE, "rule anti-entropy off"], 13);
  expect(metricOf(alone, "published-residue")).toBe(18);
  expect(Math.abs(metricOf(alone, "residue")! - 18)).toBeLessThan(4);
});

test("the published residue appears only under the paper’s settings", () => {
  expect(metricOf(played(["seed 1", "set k 1", "set mode pull"], 1), "published-residue")).toBe(
    null,
  );
});
