import { expect, test } from "vitest";
import type { Comparison, ToyOutcome } from "../../lessons/catalog/lesson-scenes.ts";
import type { Run } from "./run.ts";
import { findOutcome, measureToy } from "./toy-outcome.ts";

const measurements = {
  queue: 3,
  wait: null,
  picture: { line: ["Ann", "Bob"], isOpen: false, next: undefined },
  bottom: { queue: 5 },
};
const when = (...conditions: Comparison[]): ToyOutcome => ({
  goal: "",
  text: "",
  tone: "good",
  example: [],
  conditions,
});
const holds = (...comparison: Comparison) => findOutcome([when(comparison)], measurements) === 0;

test.each([
  ["<", [4]],
  ["<=", [3, 4]],
  ["=", [3]],
  ["!=", [2, 4]],
  [">=", [2, 3]],
  [">", [2]],
] as const)("3 %s n holds for %j", (operator, expected) => {
  expect([2, 3, 4].filter((n) => holds("queue", operator, n))).toEqual(expected);
});

test("a name can refer to a picture's facts and to the second run", () => {
  expect(holds("picture.line.length", "=", 2)).toBe(true);
  expect(holds("picture.line.1", "=", "Bob")).toBe(true);
  expect(holds("picture.isOpen", "=", 0)).toBe(true);
  expect(holds("queue", "<", { name: "bottom.queue" })).toBe(true);
});

test.each(["wait", "wait.length", "picture.line.2", "picture.next", "picture.toString"])(
  "%s is missing, so it's neither small nor large",
  (name) => {
    expect(holds(name, "=", null)).toBe(true);
    expect([holds(name, "<", 1), holds(name, ">=", 0)]).toEqual([false, false]);
    expect(holds("queue", ">", { name })).toBe(false);
  },
);

test("the outcome is the first one whose conditions all hold", () => {
  const long = when(["queue", ">", 0], ["queue", ">", 9]);
  const any = when(["queue", ">", 0]);
  expect(findOutcome([long, any, any], measurements)).toBe(1);
  expect(findOutcome([long], measurements)).toBe(-1);
});

test("each run's metrics, parameters, invariants, and picture are measured", () => {
  const runWith = (queue: number) =>
    ({
      metricValues: [{ id: "queue", value: queue }],
      settings: { parameters: { speed: "25%" } },
      verdicts: [{ id: "agreement", result: { verdict: "violated" } }],
      figures: { shop: { type: "illustration", facts: { isOpen: true } } },
    }) as unknown as Run;
  const both = { set: { speed: 0.25 }, violated: { agreement: true }, picture: { isOpen: true } };
  expect(measureToy("shop", runWith(3), runWith(5))).toEqual({
    ...both,
    queue: 3,
    bottom: { ...both, queue: 5 },
  });
});
