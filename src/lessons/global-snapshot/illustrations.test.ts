import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("balances alone miss ten coins", () => {
  expect(figureOf(play(scenario, "1-coins-vanish.txt", 1.9), "town")).toMatchObject({
    facts: { audit: { balances: [100, 90], caught: 0, total: 190 } },
  });
});

test("a channel stays open until its marker arrives", () => {
  expect(figureOf(play(scenario, "4-recorded.txt", 1.55), "town")).toMatchObject({
    facts: {
      banks: [{ inlets: [{ state: "recording", coins: 10 }] }, { inlets: [{ state: "closed" }] }],
    },
  });
});

test("the recorded balances never occurred", () => {
  expect(figureOf(play(scenario, "6-never-was.txt", 1.85), "history")).toMatchObject({
    facts: { recorded: [100, 90], occurred: false },
  });
});

test("a marker that waits for an earlier payment isn’t drawn as a coin", () => {
  const script =
    "set banks 2; set workload off; latency all 100ms; cut p>q; at 0.5s fire p nextPayment; at 0.9s heal; at 1s fire p nextSnapshot";
  expect(figureOf(play(scenario, script, 1.2), "lab-town")).toMatchObject({
    facts: { banks: [{}, { inlets: [{ waiting: [null] }] }] },
  });
});

test.each([
  [0.5, "town"],
  [1.2, "town"],
  [1.9, "close-up"],
])("at %s s, the final challenge’s view is the %s", (time, view) => {
  expect(figureOf(play(scenario, "1-coins-vanish.txt", time), "town-then-cut")).toMatchObject({
    facts: { view },
  });
});

test("the first snapshot’s diagram includes a payment from well before it", () => {
  const script =
    "set banks 2; set workload off; latency all 100ms; at 0.2s fire q nextPayment; at 1s fire p nextSnapshot";
  expect(figureOf(play(scenario, script, 1.05), "town")).toMatchObject({
    facts: { diagram: { events: [{ mark: "−10", at: 200_000 }, { mark: "+10" }, { cut: true }] } },
  });
});

test("each channel has its own delay", () => {
  const script = "set banks 2; set workload off; latency all 100ms; latency p>q 300ms";
  expect(figureOf(play(scenario, script, 1), "town-then-cut")).toMatchObject({
    facts: { banks: [{ inlets: [{ delay: 100_000 }] }, { inlets: [{ delay: 300_000 }] }] },
  });
});

test("the restore puzzle starts from the last complete snapshot, not the unfinished one", () => {
  expect(figureOf(play(scenario, "7-checkpoints.txt", 2.3), "restore")).toMatchObject({
    facts: {
      banks: [
        { balance: 110, saved: 100 },
        { balance: 100, saved: 90 },
        { balance: 90, saved: 100 },
      ],
      payment: { sender: 2, receiver: 0, coins: 10 },
    },
  });
});

test("the scoreboard counts the markers that arrived and the coins that were caught", () => {
  const tallyAt = (id: string, seconds: number) =>
    figureOf(play(scenario, "5-three-banks.txt", seconds), id);
  expect(tallyAt("marker-count", 1.7)).toMatchObject({ facts: { tally: { count: 3, goal: 6 } } });
  expect(tallyAt("marker-count", 2)).toMatchObject({ facts: { tally: { count: 6, goal: 6 } } });
  expect(tallyAt("coin-count", 2)).toMatchObject({ facts: { tally: { count: 10, goal: 20 } } });
});

test("hiding one payment misses the goal only in the round that asks for two", () => {
  const run = play(scenario, "1-coins-vanish.txt", 1.9);
  expect(figureOf(run, "hide-two")).toHaveProperty("facts.missedGoal", 20);
  expect(figureOf(run, "town-then-cut")).not.toHaveProperty("facts.missedGoal");
});
