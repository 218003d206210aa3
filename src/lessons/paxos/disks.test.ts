/** Tests that acceptors reply only after their disk writes finish. */
import { expect, test } from "vitest";
import { MILLISECOND, SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { learners } from "../../protocols/paxos/selectors.ts";
import { scenario } from "./scenario.ts";

/** The duration of a slow disk write. */
const WRITE = 400 * MILLISECOND;

function played(lines: string, seconds: number): Run {
  const run = new Run(
    scenario,
    parseScript(`scenario paxos\nseed 1\nset start hand\n${lines}`, scriptSchemaOf(scenario)),
  );
  run.seek(seconds * SECOND);
  return run;
}

test("a learner that asks gets only values that are on disk", () => {
  const run = played("at 500ms fire p1 begin\nat 1.28s fire l1 ask", 4);
  const events = run.events(1, run.world.lastEvent);
  const logged = events.filter(
    (event) =>
      event.type === "send" && event.peer === "l1" && event.data.message.type === "Accepted",
  );
  expect(logged.length).toBeGreaterThan(5);
  for (const { node, time } of logged) {
    const accepted = events.find(
      (event) => event.type === "log" && event.node === node && event.data.name === "accepted",
    )!;
    expect(time, node!).toBeGreaterThanOrEqual(accepted.time + WRITE);
  }
  expect(learners.getContext(run.world.node("l1"))!.learned?.value).toBe("fig");
});

test("setting back an acceptor’s wall clock during a write doesn’t delay its reply", () => {
  const acceptors = ["a1", "a2", "a3", "a4", "a5"];
  const set = acceptors.map((id) => `at 900ms clock ${id} -60s`).join("\n");
  const run = played(`at 500ms fire p1 begin\n${set}`, 2.5);
  expect(learners.getContext(run.world.node("l1"))!.learned?.value).toBe("fig");
});
