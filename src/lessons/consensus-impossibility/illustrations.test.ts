import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figure = (id: string, run: string, seconds: number) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test("the scheduler holds both of Alice’s votes", () => {
  const delayed = ["n2", "n3"].map((to) => ({ from: "n1", to, type: "Vote" }));
  expect(figure("mountain", "3-hostile", 1.11)).toMatchObject({
    facts: { delayed, decisions: [] },
  });
});

test.each([
  ["quiet-mountain", "1-one-round", "First trip: can all three agree on one place?"],
  ["quiet-mountain", "4-bob-decides-early", "Another trip: each hiker trusts their own count"],
  ["quiet-mountain", "4-you-propose-alone", "Another trip: n2’s texts are slow"],
  ["mountain", "2-crashed", "Another trip: n1’s phone is dead"],
  ["mountain", "3-first-round", "Another trip: the scheduler delays texts"],
  ["mountain", "7-patient", "Another trip: the hikers wait 200 ms"],
  ["mountain", "4-you-see-a-tie", "Can all three agree on the cabin or the bridge?"],
])("%s names the trip in %s, unless that’s a role-play’s secret", (id, run, title) => {
  for (const seconds of [1.05, 1.11, 1.23, 1.29])
    expect(figure(id, run, seconds)).toMatchObject({ title });
});

test("every hiker flips a coin after a tie", () => {
  const flipped = { hasFlipped: true };
  expect(figure("mountain", "6-coins", 1.26)).toMatchObject({
    facts: { hikers: [flipped, flipped, flipped] },
  });
});

test("a round is bivalent only while the scheduler is winning", () => {
  for (const seconds of [1.05, 1.3, 1.55, 2.25])
    expect(figure("endless", "4-mirrored", seconds)).toMatchObject({
      facts: { reachable: [1, 0] },
    });
  expect(figure("endless", "4-fallback-1", 1.55)).toMatchObject({
    facts: { reachable: [1] },
  });
});

test("a crashed hiker’s earlier decision doesn’t conflict with the latest one", () => {
  const run = play(scenario, "set scheduler prompt; at 1.8s crash n1", 3.5);
  expect(figureOf(run, "lab-mountain")).toMatchObject({
    facts: { hikers: [{ step: "decided", value: 1, hasArrived: false }, {}, {}], decisions: [0] },
  });
});

test("the lab doesn’t blame a random scheduler, and has no picture for five hikers", () => {
  for (const seconds of [1.3, 2, 3.37])
    expect(figureOf(play(scenario, "set scheduler random", seconds), "lab-mountain")).toMatchObject(
      {
        facts: { isHostile: false, delayed: [] },
      },
    );
  expect(figureOf(play(scenario, "set nodes 5-2", 0), "lab-mountain")).toBeNull();
});

test("Alice and Bob follow a proposal, and Carol falls back", () => {
  const hikers = ["proposal", "proposal", "fallback"].map((reason) => ({ reason }));
  expect(figure("mountain", "3-first-round", 1.26)).toMatchObject({ facts: { hikers } });
});

test("the fourth wait is the first that exceeds the limit", () => {
  expect(figure("waits", "7-doubling", 2.45)).toMatchObject({
    facts: { waits: [20, 40, 80, 160], limit: 150, isDecided: true },
  });
});

test("the hikers show their inputs before they vote", () => {
  const hikers = [1, 1, 0].map((value) => ({ step: "idle", value }));
  expect(figure("calm-mountain", "1-one-round", 0.9)).toMatchObject({
    facts: { hikers, fallback: 0 },
  });
});

test("an inbox keeps the tied votes after its hiker has counted them", () => {
  expect(figure("inboxes", "2-slow", 1.18)).toMatchObject({
    facts: { hikers: [{}, { step: "proposing", heard: { n2: 1, n3: 0 } }, {}] },
  });
});

test("the role-play has Bob’s view, and the final challenge has a blizzard", () => {
  expect(figure("bobs-mountain", "4-you-hear-one", 1.28)).toMatchObject({
    facts: { viewer: "n2" },
  });
  expect(figure("your-mountain", "1-one-round", 1)).toMatchObject({
    facts: { blizzard: { at: 2_500_000 } },
  });
});

test.each([
  [1.15, [null, null, null]],
  [1.18, [null, "n1", "n1"]],
  [1.29, [null, null, "n1"]],
])("at %d s, the hikers name only the late texts that have arrived", (seconds, stragglers) => {
  const hikers = stragglers.map((straggler) => ({ straggler }));
  expect(figure("mountain", "3-first-round", seconds)).toMatchObject({ facts: { hikers } });
});

test("the first scene doesn’t mention the fallback", () => {
  expect(figure("quiet-mountain", "4-bob-decides-early", 1.26)).toMatchObject({
    facts: { hikers: [{ reason: null }, {}, { reason: null }] },
  });
});

test("no rule is marked until Bob has heard from Carol", () => {
  expect(JSON.stringify(figure("rulebook", "2-crashed", 1.15))).not.toContain("current");
  expect(JSON.stringify(figure("rulebook", "2-crashed", 1.23))).toContain("current");
});

test.each([2, 2.07, 2.12, 2.19])("the time-lapse shows the same votes at %d s", (seconds) => {
  const hikers = [1, 1, 0].map((value) => ({ value, step: "voting", straggler: null }));
  expect(figure("time-lapse", "3-hostile", seconds)).toMatchObject({ facts: { hikers } });
});

test("the helicopter stays at the cabin when the survivors decide on the bridge", () => {
  const run = play(scenario, "set repeat off; set scheduler hostile; at 1.11s crash n1", 3);
  expect(figureOf(run, "cabin-mountain")).toMatchObject({ facts: { landing: 1, decisions: [0] } });
});

test.each([
  [1.13, [1, 0]],
  [1.2, [1]],
  [1.26, [1]],
])("the run settles as soon as every hiker has seen a tie (%d s)", (seconds, reachable) => {
  expect(figure("endless", "5-trip-1-hold-carol", seconds)).toMatchObject({ facts: { reachable } });
});
