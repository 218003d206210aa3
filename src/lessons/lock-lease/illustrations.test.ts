import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Depot } from "../../protocols/lease-lock/depot.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a late write sells a seat twice", () => {
  expect(figureOf(play(scenario, "4-after-the-check.txt", 8), "bus")).toMatchObject({
    facts: {
      sold: 6,
      tickets: [
        { client: "bob", seat: 6 },
        { client: "alice", seat: 6 },
      ],
    },
  });
});

test("the timeline marks a pause, before and after the lease expires", () => {
  const spans = [{}, { from: 2.4e6, text: "frozen" }, { text: "frozen", tone: "traitor" }];
  expect(figureOf(play(scenario, "4-after-the-check.txt", 6.9), "turns")).toMatchObject({
    lines: [{}, { label: "alice thinks", spans }, {}],
  });
});

test("the pier knows the lease’s length and the pause", () => {
  expect(figureOf(play(scenario, "4-after-the-check.txt", 8), "gap")).toMatchObject({
    facts: { lease: 4e6, paused: 2.4e6, resumed: 7.2e6 },
  });
});

test("a slow clock shows time left on an expired lease", () => {
  expect(figureOf(play(scenario, "3-two-holders.txt", 5.2), "bus")).toMatchObject({
    facts: {
      service: { holder: "bob" },
      riders: [{ token: 33, countdown: { rate: 0.5 } }, { token: 34 }],
    },
  });
});

test("a service that stops saving leaves an old token on its disk", () => {
  expect(figureOf(play(scenario, "6-it-forgets.txt", 2.1), "bus")).toMatchObject({
    facts: { service: { token: 33, savedToken: 32 } },
  });
});

test("a newer token raises the fence", () => {
  expect(figureOf(play(scenario, "5-fencing-token.txt", 5.45), "bus")).toMatchObject({
    facts: { fence: 34, check: { token: 34, newest: 33, isAccepted: true } },
  });
});

test("the storage rejects the older token", () => {
  expect(figureOf(play(scenario, "5-fencing-token.txt", 7.55), "bus")).toMatchObject({
    facts: {
      check: { token: 33, newest: 34, isAccepted: false },
      firstWrite: { client: "alice", isAccepted: false },
    },
  });
});

test("a client whose lease runs out before it writes wasn’t rejected", () => {
  const script = "latency bob>storage 4s\nset workload off\nat 1s fire bob nextTurn";
  expect(figureOf(play(scenario, script, 6), "bus")).toMatchObject({
    facts: { failures: { bob: "out of time" } },
  });
  expect(figureOf(play(scenario, "5-fencing-token.txt", 7.7), "bus")).toMatchObject({
    facts: { failures: { alice: "rejected" } },
  });
});

test("the timeline says why Alice’s turn stops short", () => {
  expect(figureOf(play(scenario, "2-the-holder-crashes.txt", 6.3), "turns")).toMatchObject({
    lines: [{}, { spans: [{}, { text: "crashed", to: null }] }, {}],
  });
});

test("the lab has every client, and counts more writes than the storage remembers", () => {
  const { facts } = figureOf(play(scenario, "seed 1", 30), "lab-bus") as Illustration<Depot>;
  expect(facts.riders).toHaveLength(3);
  expect(facts.writes).toBeGreaterThan(6);
  expect(facts.sold).toBe(5 + facts.writes);
});
