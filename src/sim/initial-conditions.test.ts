import { expect, test } from "vitest";
import { Run } from "./run.ts";
import { parseScript } from "./script.ts";
import { chatterScenario, chosenScenario } from "./testing/chatter.ts";

import { MILLISECOND, SECOND } from "./time.ts";
import { scriptSchemaOf } from "./script-schema.ts";

const scenario = chatterScenario();

function played(...lines: string[]): Run {
  const text = ["scenario chatter", "seed 3", ...lines].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(SECOND);
  return run;
}

test("initial conditions apply to the whole run and aren't steps of it", () => {
  const run = played("latency all 100ms", "clock n1 +3s", "crash n2");
  const events = run.events(1, run.trace.last);
  const sends = events.flatMap((event) => (event.type === "send" ? [event] : []));
  expect(sends.length).toBeGreaterThan(10);
  for (const { time, data } of sends) expect(data.arrives - time).toBe(100 * MILLISECOND);
  expect(events.filter(({ type, node }) => type === "boot" && node === "n2")).toEqual([]);
  expect(run.world.node("n2").status).toBe("crashed");
  expect(run.branch.steps).toEqual([]);
  run.seek(0);
  expect((run.world.node("n1").state as { wakes: number[] }).wakes).toEqual([3 * SECOND]);
});

test("a node that starts out crashed can be restarted", () => {
  const run = played("crash n2", "at 500ms restart n2");
  expect(run.world.node("n2").status).toBe("up");
  expect(run.record().initially).toEqual([{ type: "crash", node: "n2" }]);
});

test("an initial condition can name a node that exists only in a variant", () => {
  const chosen = scriptSchemaOf(chosenScenario());
  const lines = ["scenario chosen", "crash n5", "set talkers 5"];
  expect(parseScript(lines.join("\n"), chosen).initially).toHaveLength(1);
  expect(() => parseScript(lines.slice(0, 2).join("\n"), chosen)).toThrow("line 2: there is no");
});
