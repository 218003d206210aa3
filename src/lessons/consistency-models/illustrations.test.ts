import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("the cake's update lists Sun as a dependency", () => {
  expect(figureOf(play(scenario, "4-cake.txt", 1.65), "party")).toMatchObject({
    facts: {
      model: "Causal",
      updates: [{}, { value: "Sun", number: 2 }, { value: "Cake", saw: { n1: 2 } }],
    },
  });
});

test("a read that is still waiting has no value", () => {
  expect(figureOf(play(scenario, "1-one-copy.txt", 1.5), "order")).toMatchObject({
    facts: { requests: [{}, { value: "Sun", to: 3 }, { f: "read", value: null, to: null }] },
  });
});

test("a stale read starts after the write has finished", () => {
  expect(figureOf(play(scenario, "2-own-copy.txt", 1.45), "order")).toMatchObject({
    facts: { requests: [{}, { value: "Sun", to: 3 }, { value: "Sat", from: 4 }] },
  });
});

test("the exercise's requests have the times at which its picture draws them", () => {
  expect(figureOf(play(scenario, "1-challenge.txt", 3), "trips")).toMatchObject({
    facts: {
      there: 100_000,
      back: 100_000,
      requests: [
        {},
        { sentAt: 1_600_000 },
        { sentAt: 1_750_000, answeredAt: 2_150_000 },
        { sentAt: 2_350_000, answeredAt: 2_750_000 },
      ],
    },
  });
});

test("the lab's picture has no scripted reactions, and no room for five replicas", () => {
  expect(figureOf(play(scenario, "", 2), "park")).toHaveProperty("facts.requests", []);
  expect(figureOf(play(scenario, "set servers 5", 0), "park")).toBeNull();
});

test.each([
  ["1-one-copy.txt", 1.5, { n1: ["Sat", "Sun", "read"], n3: ["Sat"] }],
  ["5-same-moment.txt", 2, { n1: ["Sat", "Sun", "Fri"], n3: ["Sat", "Fri", "Sun"] }],
])("each replica lists what it has applied in %s", (script, time, applied) => {
  expect(figureOf(play(scenario, script, time), "pair")).toMatchObject({ facts: { applied } });
});

test("the menu's picture knows which link to A is the slow one", () => {
  const script = "set workload off; latency n1-n2 20ms; latency n1-n3 220ms";
  expect(figureOf(play(scenario, script, 0.1), "menu")).toMatchObject({
    facts: { toSequencer: { n2: 20_000, n3: 220_000 } },
  });
});
