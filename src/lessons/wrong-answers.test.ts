/** Tests that the checks and metrics name the request whose success was false, so that the canvas can draw it in red. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { readMetricValues } from "../sdk/view/read-metrics.ts";
import { Run } from "../sim/run.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { parseScript } from "../sim/script.ts";
import { scenarioNamedIn } from "./testing/load-scenario.ts";

/** Returns each wrong answer in a lesson's run as `client operation value: note`. By default, it plays the whole run. */
async function wrongAnswersIn(lesson: string, name: string, seconds?: number) {
  const text = readFileSync(new URL(`${lesson}/runs/${name}.txt`, import.meta.url), "utf8");
  const scenario = await scenarioNamedIn(text);
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds === undefined ? run.script.until! : seconds * SECOND);
  const returns = run.events(1, run.world.lastEvent).filter((event) => event.type === "return");
  return [...run.world.results, ...readMetricValues(run.scenario, run.world)]
    .flatMap(({ wrongAnswers = [] }) => wrongAnswers)
    .map(({ client, op, note }) => {
      const { operation, value } = returns.find(
        ({ node, data }) => node === client && data.op === op,
      )!.data;
      const shown = operation.f === "read" ? value : (operation.value ?? operation.key);
      return `${client} ${operation.f} ${String(shown)}: ${note}`;
    });
}

test.each([
  ["sharding", "4-no-fence", ["c1 write Lima: lost"]],
  ["sharding", "4-fence", []],
  ["crdt", "1-last-write-wins", ["c1 assign Picnic: lost", "c1 read Disco: Picnic is lost"]],
  ["primary-backup", "2-done-and-lost", ["c1 write Wedding: lost"]],
  ["primary-backup", "8-active-active", ["c1 write Cake: lost"]],
  ["split-brain", "3-after-the-heal", ["c1 write Wedding: lost", "c1 write Cake: lost"]],
  ["split-brain", "7-no-fencing", ["c2 write Beach: lost"]],
  ["two-phase-commit", "6-time-out", ["c1 book mon: misled"]],
  ["multi-leader", "2-swap", []],
  ["multi-leader", "3-lww", ["c1 write Oslo: lost"]],
  ["raft-replication", "6-an-old-entry", ["c1 write Oslo: lost", "c2 read Rome: wrong"]],
  ["raft-replication", "7-an-entry-of-its-own", []],
  ["raft-membership", "1-two-at-once", ["c1 write Oslo: lost", "c1 read Rome: wrong"]],
  ["raft-membership", "9-joint", []],
  ["session-guarantees", "6-first-wins", ["c1 write Sun: lost"]],
  ["session-guarantees", "5-no-question", []],
])("in %s, the run %s has the wrong answers %j", async (lesson, name, expected) => {
  expect(await wrongAnswersIn(lesson, name)).toEqual(expected);
});

test("a write that loses to a concurrent one isn't shown as lost until its own replica drops it", async () => {
  expect(await wrongAnswersIn("crdt", "1-last-write-wins", 1.45)).toEqual([]);
  expect(await wrongAnswersIn("primary-backup", "8-active-active", 1.39)).toEqual([]);
});
