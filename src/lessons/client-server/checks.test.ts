/** The lesson’s checks and metrics under faults and overload. */
import { expect, test } from "vitest";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { lab } from "./lab.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["set timeout 20s; loss all 10%", "loses 10% of its messages"],
  ["set timeout 1s; latency all 300ms", "delay"],
  ["set timeout 1s; at 5s crash s1; at 6s restart s1", "s1 is down"],
  ["set timeout 1s; at 5s set load 75%", "a setting changed"],
  ["set timeout 1s; set load 120%", "without bound"],
])("the formula is left out after “%s”", (script, reason) => {
  expect(figureOf(play(scenario, `rule retry off; ${script}`, 60), "clients")).toMatchObject({
    rows: [{}, {}, { label: "timeout rate" }],
    note: expect.stringContaining(reason),
  });
});

test("the formula takes any load and timeout", () => {
  const run = play(scenario, "rule retry off; set load 75%; set timeout 2.2s", 60);
  expect(figureOf(run, "clients")).toMatchObject({
    rows: [{}, {}, {}, { label: "predicted", cells: [{ text: "36.8%" }] }],
  });
});

test("calls that hang without a timeout aren’t answered in time", () => {
  const run = play(scenario, "rule timeout off; cut c1-s1", 60);
  expect(metricValueOf(run, "answered").value).toBeLessThan(90);
});

test("the progress check names an overload as the reason why nobody is served", () => {
  const result = resultOf(play(scenario, "6-challenge.txt", 60), "clients-served");
  expect(result.reason).toContain("s1 is overloaded");
  expect(result.expert).toContain("hasn’t been served");
});

test.each([
  ["3-response-lost.txt", ["plain", "bad"]],
  ["2-request-lost.txt", ["plain"]],
  ["5-three-calls.txt", ["plain", "plain"]],
])("in %s, only a second ticket for the same call is marked", (script, severities) => {
  const { state, spec } = play(scenario, script, 5).world.node("s1");
  const { tickets } = scenario.renderers["server"]!.view(state, spec);
  expect(tickets?.map(({ severity }) => severity)).toEqual(severities);
});

test.each([
  ["3-response-lost.txt", [{ client: "c1", op: 1, note: "paid twice" }]],
  ["2-request-lost.txt", []],
])("in %s, an answer is wrong only if its call was served twice", (script, wrongAnswers) => {
  expect(metricValueOf(play(scenario, script, 5), "twice").wrongAnswers).toEqual(wrongAnswers);
});

test("the lab’s alarm tells an overload from normal traffic", () => {
  const { metric, atLeast } = lab.alarms![0]!;
  const valueAfter = (script: string) => metricValueOf(play(scenario, script, 25), metric).value;
  expect(valueAfter("set load 200%")).toBeGreaterThanOrEqual(atLeast);
  expect(valueAfter("set load 30%")).toBeLessThan(atLeast);
});
