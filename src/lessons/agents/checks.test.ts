/** Tests that the checks and metrics claim no more than they know, under faults and with unlisted parameter values. */
import { expect, test } from "vitest";
import { logEvent, traceEvent, resultAfter } from "../testing/feed.ts";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const TRANSLATORS = ["a1", "a2", "b1"];
const all = (action: string) => TRANSLATORS.map((id) => `${action} ${id}`).join("; ");

test("the steps and the probabilities take any value", () => {
  const run = play(scenario, "set steps 7; set accuracy 90%; set check 30%", 3);
  expect(metricValueOf(run, "formula").value).toBe(58.8);
  expect(figureOf(run, "steps")).toHaveProperty("rows.0.cards.0.tokens.length", 7);
});

test.each([2.2, 2.8])("a job that is lost in a crash at %d s counts as failed", (time) => {
  const script = `set accuracy 100%; latency all 100ms; ${all(`at ${time}s crash`)}; ${all("at 3s restart")}`;
  const run = play(scenario, script, 4.5);
  expect(metricValueOf(run, "right").value).toBe(0);
  expect(metricValueOf(run, "formula")).toMatchObject({
    value: null,
    note: expect.stringContaining("crash"),
  });
});

test("progress needs one bidder before the award, and the contractor after it", () => {
  expect(resultOf(play(scenario, "crash a1; crash b1", 10), "clients-served").verdict).toBe(
    "holds",
  );
  expect(resultOf(play(scenario, all("at 2s crash"), 3), "clients-served").reason).toContain(
    "can’t award it again",
  );
});

test("work on a job that the check has discarded isn't reported as holding", () => {
  const run = play(scenario, "", 0);
  const worked = (job: number) => logEvent("a1", "worked", { job });
  const history = Array.from({ length: 70 }, (_, i) => worked(i + 1));
  const verdictAt = (job: number) =>
    resultAfter(run, "done-once", [...history, worked(job)]).verdict;
  expect([6, 7, 71].map(verdictAt)).toEqual(["not-checked", "violated", "holds"]);
});

test("a second final state is found however many tasks other agents finish in between", () => {
  const status = (agent: string, taskId: string, state: string) =>
    traceEvent("send", agent, { message: { type: "TaskStatus", taskId, state } });
  const events = [
    status("a1", "t1", "completed"),
    ...Array.from({ length: 70 }, (_, i) => status("a2", `t${i + 1}`, "completed")),
    status("a1", "t1", "canceled"),
  ];
  expect(resultAfter(play(scenario, "", 0), "one-final-state", events).verdict).toBe("violated");
});

test.each([
  ["6-one-mistake", 3.55, "steps", "rows.0.cards.1", { title: "Step 13", stamp: "wrong" }],
  ["7-corrected", 3.55, "steps", "rows.0.cards.1", { title: "Step 13", stamp: "second try" }],
])("%s at %d s: the close-up “%s” has the right verdict", (run, time, id, path, card) => {
  const figure = figureOf(play(scenario, `${run}.txt`, time), id);
  expect(figure).toHaveProperty(path, expect.objectContaining(card));
});

test("a canceled job is a wrong answer only if it's also reported as completed", () => {
  const wrongIn = (script: string) =>
    metricValueOf(play(scenario, script, 3.55), "final-states").wrongAnswers;
  expect(wrongIn("5-two-ends.txt")).toMatchObject([{ client: "c1", op: 1 }]);
  expect(wrongIn("5-race.txt")).toEqual([]);
});
