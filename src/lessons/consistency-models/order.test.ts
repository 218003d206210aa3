import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { explainingOrder } from "./order.ts";
import { scenario } from "./scenario.ts";

test("a long run shows each client's latest operations, with stale reads in red", () => {
  const script = `scenario consistency-models
set store eventual
set workload off
latency n1-n3 2s
${[1, 2, 3, 4, 5, 6, 7, 8, 9].map((i) => `at ${i}s client c2 read y`).join("\n")}
at 10s cut n2-n3
at 10s client c1 write x Sun
at 10.5s client c3 read x`;
  const run = new Run(scenario, parseScript(script, scriptSchemaOf(scenario)));
  run.seek(11 * SECOND);
  const at = run.scenario.metrics.findIndex(({ id }) => id === explainingOrder.id);
  const figure = explainingOrder.figure!(run.world.metrics[at] as never, run.world);
  expect(figure?.type === "table" && figure.rows.at(-1)!.cells).toMatchObject([
    { text: "write Sun" },
    { text: "read no food" },
    { text: "read no day", tone: "traitor" },
  ]);
});
