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
  expect(figureOf(play(scenario, "1-coins-vanish.txt", time), "audit-by-b")).toMatchObject({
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
  expect(figureOf(play(scenario, script, 1), "audit-by-b")).toMatchObject({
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

test("the scoreboard counts the markers that arrived", () => {
  const tallyAt = (seconds: number) =>
    figureOf(play(scenario, "5-three-banks.txt", seconds), "marker-count");
  expect(tallyAt(1.7)).toMatchObject({ facts: { tally: { count: 3, goal: 6 } } });
  expect(tallyAt(2)).toMatchObject({ facts: { tally: { count: 6, goal: 6 } } });
});

test("hiding one payment misses the goal only in the round that asks for two", () => {
  const run = play(scenario, "1-coins-vanish.txt", 1.9);
  expect(figureOf(run, "audit-by-a")).toHaveProperty("facts.missedGoal", 20);
  expect(figureOf(run, "audit-by-b")).not.toHaveProperty("facts.missedGoal");
});

test.each([0.3, 1.9])("at %s s, the final challenge’s diagram has the same time axis", (time) => {
  expect(figureOf(play(scenario, "1-coins-vanish.txt", time), "audit-by-b")).toMatchObject({
    facts: { diagram: { from: 150_000, to: 2_400_000 } },
  });
});

test.each([
  ["audit-by-a", "p", { p: 0.4, q: 1, r: 0.8 }],
  ["audit-by-b", "q", { p: 1.4, q: 0.8, r: 1.6 }],
  ["audit-by-c", "r", { p: 1.6, q: 2, r: 1.2 }],
])("%s predicts the cut that the run makes", (id, initiator, seconds) => {
  const start = Math.min(...Object.values(seconds));
  const script = `set workload off; latency p-q 600ms; latency p-r 400ms; latency q-r 800ms; at ${start}s fire ${initiator} nextSnapshot`;
  const photos = Object.entries(seconds).map(([node, at]) => ({ node, at: Math.round(at * 1e6) }));
  expect(figureOf(play(scenario, script, 0.3), id)).toHaveProperty(
    "facts.photoTimes",
    photos.map(({ at }) => at),
  );
  expect(figureOf(play(scenario, script, 2.8), id)).toHaveProperty(
    "facts.diagram.events",
    expect.arrayContaining(photos.map((photo) => expect.objectContaining({ ...photo, cut: true }))),
  );
});
