import { expect, test } from "vitest";
import type { Rig } from "../../protocols/lamport-clocks/rig.ts";
import type { Trails } from "../../protocols/lamport-clocks/trails.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("Rosa’s piggy bank is $50 short", () => {
  expect(figureOf(play(scenario, "1-as-they-come.txt", 1.5), "banks")).toMatchObject({
    facts: { banks: [{ balance: "$300", error: 0 }, {}, { balance: "$250", error: -50 }] },
  });
});

test("matching balances can miss the final challenge’s target", () => {
  const updates = ["p", "q", "r"].map((id) => `at 1s fire ${id} nextUpdate`);
  const script = ["set workload off", ...updates].join("\n");
  expect(figureOf(play(scenario, script, 3), "target-banks")).toMatchObject({
    facts: { banks: [{ balance: "$320", error: 10 }, { error: 10 }, { error: 10 }] },
  });
});

test("the final challenge’s picture knows how slow each link is", () => {
  const script = "set workload off\nlatency all 400ms\nlatency p>q 1.3s";
  const links = expect.arrayContaining([
    { from: "p", to: "q", delay: 1_300_000 },
    { from: "q", to: "p", delay: 400_000 },
  ]);
  expect(figureOf(play(scenario, script, 0.9), "target-banks")).toMatchObject({ facts: { links } });
});

test("a path leads from a to e", () => {
  expect(figureOf(play(scenario, "3-a-path.txt", 1.45), "path")).toMatchObject({
    facts: { path: [0, 1, 2, 3, 4] },
  });
});

test("the crashed Rosa doesn’t clear Paula’s second deposit", () => {
  expect(figureOf(play(scenario, "7-wait.txt", 2.4), "safe")).toMatchObject({
    facts: { queue: { peers: [{ clears: 3 }, { ts: 5, clears: 2 }] } },
  });
});

test("only the coupon and her own ack move Paula’s counter", () => {
  const at = (seconds: number) => figureOf(play(scenario, "7-wait.txt", seconds), "acknowledged");
  expect(at(1.59)).toMatchObject({ facts: { banks: [{ clock: 1 }, {}, {}] } });
  expect(at(1.68)).toMatchObject({
    facts: { banks: [{ clock: 5 }, {}, {}], queue: { replier: "p" } },
  });
});

test("a long run lists positions, because its latest updates don’t add up to a balance", () => {
  const figure = figureOf(play(scenario, "set workload busy", 12), "lab-banks");
  const balances = JSON.stringify(figure).match(/(?<="balance":")[^"]+/g)!;
  expect(balances.length).toBeGreaterThan(3);
  for (const balance of balances) expect(balance).toMatch(/^\d+(st|nd|rd|th| updates)$/);
});

test("matching balances are still wrong if they miss the exercise's target", () => {
  const script = `set workload off
    rule wait-for-all off
    at 1s fire r nextUpdate
    at 2s fire p nextUpdate
    at 3s fire q nextUpdate`;
  expect(figureOf(play(scenario, script, 1.9), "turns")).toHaveProperty("facts.planned", {
    p: "+$50",
    q: "+$10",
  });
  expect(figureOf(play(scenario, script, 4), "turns")).toMatchObject({
    facts: { banks: [{ error: -60 }, { error: -60 }, { error: -60 }] },
  });
});

test.each(["eager", "sorted"])(
  "in the %s toy, the dragged update takes the average delay",
  (run) => {
    expect(figureOf(play(scenario, `6-toy-${run}.txt`, 1.1), "race")).toMatchObject({
      facts: { delay: 350_000, flights: [{}, { to: "r", arrives: expect.closeTo(1_350_000, -4) }] },
    });
  },
);

test.each([
  ["nine", "5-challenge.txt", { node: "r", stamp: 9, isReceive: false }],
  ["eight", "8-an-exercise.txt", { node: "p", stamp: 8, isReceive: true }],
])("the %s picture has a target that the run misses without the learner", (id, run, target) => {
  const winner = expect.objectContaining({ node: target.node, stamp: target.stamp });
  expect(figureOf(play(scenario, run, 2.1), id)).toMatchObject({
    facts: { target, stones: expect.not.arrayContaining([winner]) },
  });
  const { facts } = figureOf(play(scenario, run, 2.1), id) as { facts: Trails };
  expect(facts.stones.at(-1)).toMatchObject({ node: target.node, time: facts.target!.time });
});

test("only the total order has a place for Rosa’s concurrent event", () => {
  const run = play(scenario, "5-smaller-but-later.txt", 1.7);
  expect(figureOf(run, "partial")).toMatchObject({ facts: { line: [0, 1, 2, 3] } });
  expect(figureOf(run, "total")).toMatchObject({ facts: { line: [0, 4, 1, 2, 3] } });
});

test("the puzzle’s only solution needs a tie", () => {
  const { facts } = figureOf(play(scenario, "6-one-order.txt", 1), "rig") as { facts: Rig };
  expect(facts.outcomes.filter(({ line }) => line.at(-1)!.balance === facts.target)).toMatchObject([
    { p: 3, r: 2 },
  ]);
});
