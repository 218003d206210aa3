/** Tests that requests from a client with a wiped disk aren't mistaken for duplicates of its earlier requests. */
import { expect, test } from "vitest";
import { SECOND, type LessonScenario } from "#sdk";
import { Run } from "../sim/run.ts";
import { parseScript } from "../sim/script.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";

const lessons = Object.values(
  import.meta.glob<LessonScenario>("./*/scenario.ts", { import: "scenario", eager: true }),
).filter(({ operations }) => ["read", "write"].every((f) => operations.some((op) => op.f === f)));

test.each(lessons.map((scenario) => [scenario.id, scenario] as const))(
  "%s: a write after the wipe can be read back",
  (id, scenario) => {
    const key = scenario.keys[0]!;
    const client = scriptSchemaOf(scenario).clients[0]!;
    const text = `scenario ${id}
      seed 1
      set workload off
      at 4s client ${client} write ${key} 1
      at 7s client ${client} write ${key} 2
      at 10s crash ${client}
      at 10.1s restart ${client} wiped
      at 11s client ${client} read ${key}
      at 14s client ${client} write ${key} 3
      at 17s client ${client} read ${key}`;
    const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
    run.seek(20 * SECOND);
    const answers = run
      .events(1, run.trace.last)
      .flatMap((event) =>
        event.type === "return"
          ? [`${event.data.operation.f} ${event.data.outcome} ${String(event.data.value)}`]
          : [],
      );
    expect(answers.map((answer) => answer.split(" ")[1])).toEqual(["ok", "ok", "ok", "ok", "ok"]);
    expect([answers[2], answers[4]]).toEqual(["read ok 2", "read ok 3"]);
  },
);
