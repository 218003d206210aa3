import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["2-swap", 1.8, "lost", "lost"],
  ["3-lww", 1.75, "lost", "kept"],
  ["4-siblings", 1.75, "contested", "contested"],
  ["7-home", 2.22, "replaced", "kept"],
])("in %s at %f s, Alice's flight is %s and Bob's is %s", (name, seconds, alice, bob) => {
  expect(figureOf(play(scenario, `${name}.txt`, seconds), "ocean")).toMatchObject({
    facts: { flights: { c1: { fate: alice }, c2: { fate: bob } } },
  });
});

test("a distant home leader makes Bob wait five times as long as Alice", () => {
  expect(figureOf(play(scenario, "7-home.txt", 2.22), "ocean")).toMatchObject({
    facts: { flights: { c1: { wait: 200_000 }, c2: { wait: 1_000_000 } } },
  });
});

test("a single leader makes Bob wait a second, and a nearby one doesn't", () => {
  const [far, near] = ["1-single.txt", "1-offline.txt"].map((run) => play(scenario, run, 2.1));
  expect(figureOf(far!, "single-leader")).toHaveProperty("facts.flights.c2.wait", 1_000_000);
  expect(figureOf(near!, "ocean")).toHaveProperty("facts.flights.c2.wait", 200_000);
});

test("the fire destroys the only copy of Bob's write", () => {
  expect(figureOf(play(scenario, "1-fire.txt", 2.3), "ocean")).toMatchObject({
    facts: { sites: [{ row: [] }, { row: [] }], flights: { c2: { fate: "lost" } } },
  });
});

test("each sibling is ahead in its own leader's counter", () => {
  const row = [{ vector: [1, 0] }, { vector: [0, 1] }];
  expect(figureOf(play(scenario, "4-siblings.txt", 1.75), "ocean")).toMatchObject({
    facts: { sites: [{ row }, { row }] },
  });
});

test("the lab's picture follows Alice to the next leader, and has no room for ten", () => {
  const script = "set workload off; crash n1; at 100ms client c1 read x";
  expect(figureOf(play(scenario, script, 2.5), "busy-ocean")).toHaveProperty("facts.targets", {
    c1: "n2",
  });
  expect(figureOf(play(scenario, "set leaders 10", 0), "busy-ocean")).toBeNull();
});

test("the lab knows whose last answer was about the row that it doesn't draw", () => {
  const script = "set workload off; at 1s client c1 write y Oslo; at 1s client c2 write x Rome";
  expect(figureOf(play(scenario, script, 2), "busy-ocean")).toHaveProperty("facts.offTopic", [
    "c1",
  ]);
});

test("the picture knows how slow the link between the leaders is", () => {
  const run = play(scenario, "latency n1-n2 2.5s", 1);
  expect(figureOf(run, "ocean")).toHaveProperty("facts.delay", 2_500_000);
});
