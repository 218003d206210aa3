import { expect, test } from "vitest";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { scenario } from "./scenario.ts";

test("after a disk is wiped, the verdict says that nothing is guaranteed", () => {
  const text = `scenario ${scenario.id}
    seed 4878
    at 15.907517s set object story
    at 28.292267s crash n3
    at 28.301267s restart n3 wiped
    at 29.301267s set object cart
    until 40s`;
  const script = parseScript(text, scriptSchemaOf(scenario));
  const run = new Run(scenario, script);
  run.seek(script.until!);
  const { results } = run.world;
  expect(results.map(({ verdict }) => verdict)).not.toContain("violated");
  const index = run.scenario.monitors.findIndex(({ id }) => id === "add-wins");
  expect(results[index]).toMatchObject({ verdict: "unknown" });
  expect(results[index]!.expert).toContain("disk was wiped");
});
