/** Tests that the checks, metrics, and formulas claim no more than they know. */
import { expect, test } from "vitest";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const leadership = (script: string, seconds: number) =>
  resultOf(play(scenario, script, seconds), "one-leader");

test("two leaders across one cut link are a violation that wasn't guaranteed", () => {
  const result = leadership("at 3s cut n5-n6", 60);
  expect(result).toMatchObject({ verdict: "violated", guaranteed: false });
  expect(result.expert).toMatch(/Leaders: n5 and n6.*the link from n5 to n6 is cut/);
});

test("the check names a fault immediately, and resumes after the repair", () => {
  expect(leadership("at 3s loss all 1%", 4).verdict).toBe("not-checked");
  expect(leadership("at 3s cut n5-n6; at 20s heal", 25).verdict).toBe("holds");
});

test("a ring whose leader crashes doesn't claim to have one", () => {
  expect(leadership("set algorithm ring; at 5s crash n6", 6)).toMatchObject({
    verdict: "violated",
    guaranteed: false,
  });
});

test("nine bullies that are split 3-3-3 elect three leaders", () => {
  const run = play(scenario, "set nodes 9; at 2s partition n1 n2 n3 | n4 n5 n6 | n7 n8 n9", 10);
  expect(run.world.nodes.filter(({ stateName }) => stateName === "leader")).toHaveLength(3);
  expect(resultOf(run, "one-leader").verdict).toBe("holds");
});

test.each([
  ["2-the-weakest.txt", 29],
  ["5-worst-order.txt", 21],
  ["1-the-bully.txt", null],
  ["set algorithm ring; at 1.2s crash n2", null],
  ["set algorithm ring; rule swallow-smaller off", null],
])(
  "the worst case appears only for an election that its formula describes: %s",
  (script, value) => {
    expect(metricValueOf(play(scenario, script, 4), "worst").value).toBe(value);
  },
);
