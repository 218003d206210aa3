import { expect, test } from "vitest";
import type { Club } from "../../protocols/failure-detection/club.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("Amy pays for suspecting Bo during a pause", () => {
  expect(figureOf(play(scenario, "2-pause.txt", 10), "mountain")).toMatchObject({
    facts: {
      truth: [{ state: "up" }, { state: "paused" }, { state: "up" }],
      opinion: [{ state: "trusts" }, { state: "suspects" }, { state: "trusts" }],
      bill: 5_000,
    },
  });
});

test("a heartbeat that is dropped on its way is drawn where Amy would have heard it", () => {
  const run = play(scenario, "set nodes 2; latency all 700ms; at 1.2s drop m2", 1.5);
  expect(figureOf(run, "mountain")).toMatchObject({
    facts: { beats: [{ at: 1_700_000, isLost: true }], lostAt: 1_200_000 },
  });
});

test("the club calls 15 helicopters, and each extra second cuts them tenfold", () => {
  const run = play(scenario, "7-ten.txt", 200.035);
  const { facts } = figureOf(run, "club") as { facts: Club };
  expect(facts.climbers.reduce((sum, { alarms }) => sum + alarms, 0)).toBe(15);
  expect(figureOf(run, "alarms")).toMatchObject({
    facts: { detectors: [1_598, 155, 15].map((count) => ({ count })) },
  });
});

test("phi accrual waits longer for the uneven link, and calls fewer helicopters", () => {
  const run = play(scenario, "5-uneven.txt", 300);
  expect(figureOf(run, "gaps")).toMatchObject({
    facts: { peers: [1.3e6, 3e6].map((timeout) => ({ timeout: expect.closeTo(timeout, -5) })) },
  });
  expect(figureOf(run, "alarms")).toMatchObject({
    facts: { detectors: [{ count: 1 }, { count: 6 }, {}] },
  });
});

test("in the lab's picture, a crashed node has no opinions, and both of its peers suspect it", () => {
  const peer = { opinions: [{ peer: "n1", isSuspected: true, due: null }, { isSuspected: false }] };
  expect(figureOf(play(scenario, "at 2s crash n1", 7), "climbers")).toMatchObject({
    facts: { climbers: [{ status: "crashed", opinions: [] }, peer, peer] },
  });
});

test("the current gap starts at the last heartbeat that arrived, not at a lost one", () => {
  expect(figureOf(play(scenario, "6-one-loss.txt", 31.5), "piles")).toMatchObject({
    facts: { peers: [{ heardAt: 30_100_000 }] },
  });
});
