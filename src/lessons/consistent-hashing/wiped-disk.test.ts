import { expect, test } from "vitest";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { scenario } from "./scenario.ts";

test("after a disk is wiped, the result says that nothing is guaranteed", () => {
  const text = `scenario ${scenario.id}
    seed 3776
    at 0s crash s2
    at 1s restart s2 wiped
    until 5s`;
  const script = parseScript(text, scriptSchemaOf(scenario));
  const run = new Run(scenario, script);
  run.seek(script.until!);
  const { results } = run.world;
  expect(results.map(({ verdict }) => verdict)).not.toContain("violated");
  const index = run.scenario.monitors.findIndex(({ id }) => id === "no-key-lost");
  expect(results[index]).toMatchObject({ verdict: "unknown" });
  expect(results[index]!.expert).toContain("disk was wiped");
});

test("a lost key isn’t described as stored", () => {
  const text = `scenario ${scenario.id}
    set workload off
    at 1s crash s1
    at 2s restart s1 wiped
    at 3s client c1 read k10
    until 5s`;
  const script = parseScript(text, scriptSchemaOf(scenario));
  const run = new Run(scenario, script);
  run.seek(script.until!);
  const index = scenario.monitors.findIndex(({ id }) => id === "lookup-finds");
  const { expert } = run.world.results[index]!;
  expect(expert).toContain("version 1 was stored earlier and is now lost");
  expect(expert).not.toContain("is stored");
});
