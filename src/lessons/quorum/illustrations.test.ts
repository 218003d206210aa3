import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figure = (id: string, run: string, seconds: number) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test("quorums of two share a replica, and late responses don’t join them", () => {
  const store = figure("store", "2-overlap", 3);
  expect(store).toHaveProperty("facts.rounds.0.heard", { n1: "Oslo", n2: "Oslo" });
  expect(store).toHaveProperty("facts.rounds.1.heard", { n2: "Oslo", n3: "Rome" });
  expect(store).toHaveProperty("facts.rounds.1.stamps", { Oslo: 1_100_000, Rome: 300_000 });
});

test("a stand-in holds a write for the replica that it replaces", () => {
  expect(figure("store", "7-stand-ins", 2)).toHaveProperty(
    "facts.copies.1",
    expect.objectContaining({ id: "n4", isStandIn: true, city: "Oslo", owes: ["n2"] }),
  );
});

test("a fast clock gives the earlier write the later timestamp", () => {
  expect(figure("timestamps", "6-fast-clock", 2)).toMatchObject({
    facts: [
      { city: "Oslo", tag: { counter: 4_100_000 } },
      { city: "Lima", tag: { counter: 1_600_000 } },
    ],
  });
});

test("A acknowledges Lima but keeps Oslo, whose timestamp is later", () => {
  const store = figure("store", "6-fast-clock", 1.9);
  expect(store).not.toHaveProperty("facts.rounds.0.kept");
  expect(store).toHaveProperty("facts.rounds.1.kept", { n1: "Oslo" });
});

test("in the lab, a request to a crashed node fails, and a read of y doesn't complete it", () => {
  const script =
    "set workload off; crash n1; at 100ms client c1 read x via n1; at 2.5s client c1 read y via n3";
  expect(figureOf(play(scenario, script, 4), "lab-store")).toMatchObject({
    facts: { copies: { length: 5 }, rounds: [{ stage: "failed", heard: {} }] },
  });
});

test("in the lab, a coordinator that doesn't store x isn't in its quorum", () => {
  const script = "set workload off; crash n3; at 100ms client c1 write x Rome via n5";
  expect(figureOf(play(scenario, script, 1), "lab-store")).toHaveProperty("facts.rounds.0.heard", {
    n1: "Rome",
    n2: "Rome",
  });
});

test("the picture knows whether spares count", () => {
  expect(figure("store", "7-stand-ins", 1)).toHaveProperty("facts.isSloppy", true);
  expect(figure("store", "2-overlap", 1)).toHaveProperty("facts.isSloppy", false);
});

test("the holiday rush’s picture has the round trips from the first replica to a client and to the other replicas", () => {
  const script =
    "set n 3; set workload off; latency all 20ms; latency n1-n2 50ms; latency n1-n3 150ms";
  expect(figureOf(play(scenario, script, 1), "distant-store")).toHaveProperty("facts.trips", {
    client: 40_000,
    replicas: [
      { id: "n2", time: 100_000 },
      { id: "n3", time: 300_000 },
    ],
  });
});

test("in the lab, each read of the city is an order that is fresh, stale, or failed", () => {
  const script = [
    "set workload off; set r 1; latency all 20ms; at 100ms client c1 write x Rome via n1",
    "at 500ms cut n1-n3; at 600ms client c1 write x Oslo via n1",
    "at 800ms client c2 read x via n3; at 1s client c2 read x via n1; at 1.2s client c2 read y via n3",
    "at 1.4s crash n3; at 1.5s client c3 read x via n3",
  ].join("; ");
  expect(figureOf(play(scenario, script, 5), "lab-store")).toMatchObject({
    facts: {
      lab: {
        orders: [
          { city: "Rome", outcome: "stale" },
          { city: "Oslo", outcome: "fresh" },
          { city: null, outcome: "failed" },
        ],
      },
    },
  });
});

test("Alice still lives in Oslo after a rival write erases it", () => {
  expect(figure("rival-store", "8-two-writes-1", 2)).toMatchObject({
    facts: { home: "Oslo", copies: [{ city: "Lima" }, { city: "Lima" }, { city: "Lima" }] },
  });
});

test("a slow clock can’t stamp a write earlier than the coordinator’s own copy", () => {
  const script =
    "set workload off; latency all 100ms; at 200ms client c1 write x Rome via n1; at 1s clock n3 -2s; at 1.6s client c2 write x Lima via n3";
  expect(figureOf(play(scenario, script, 2), "timestamps")).toHaveProperty(
    "facts.1.tag.counter",
    300_001,
  );
});

test("a second replica doubles Alice’s wait", () => {
  const waited = "facts.rounds.0.waited";
  expect(figure("compared-store", "3-partial", 2)).toHaveProperty(waited, 200_000);
  expect(figure("compared-store", "3-overlapping", 2)).toHaveProperty(waited, 400_000);
});
