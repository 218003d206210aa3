import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import type { Airport, Leases } from "./illustrations.ts";
import { scenario } from "./scenario.ts";

const factsAt = (run: string, seconds: number) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), "airport") as Illustration<Airport>).facts;

test("a leader answers once a majority confirms it, and a deposed one keeps waiting", () => {
  expect(factsAt("3-do-i-still-lead", 4.436).desks[0]!.check).toEqual({
    readIndex: 3,
    backers: ["n1", "n3"],
  });
  expect(factsAt("4-no-answer", 7.865).desks[0]!.check?.backers).toEqual(["n1"]);
});

test("the finished checks outlast a late confirmation, but not by long", () => {
  expect(factsAt("3-do-i-still-lead", 4.47).desks[0]!.check?.backers).toEqual(["n1", "n3"]);
  expect(factsAt("5-you-are-c", 10.5).desks[2]!.check).toBeNull();
});

test("a new leader has no read index until its no-op is committed", () => {
  expect(factsAt("5-a-new-leader", 7.9).desks[1]).toMatchObject({
    city: "Rome",
    check: { readIndex: null },
  });
});

test.each([
  ["1-ask-anybody", 4.4, "Any server answers from its own board"],
  ["2-a-leader-too-many", 7.8, "Only a leader answers reads"],
  ["2-logged-read", 7.9, "Each read is logged, so it needs a majority"],
  ["4-no-answer", 7.865, "The leader checks before it answers"],
  ["5-too-soon", 7.9, "A new leader answers without waiting"],
  ["5-a-new-leader", 7.9, "A new leader first commits an empty entry (no-op)"],
  ["7-a-slow-clock", 7.6, "A lease: followers promise not to elect a rival"],
  ["11-a-follower-waits", 1.185, "Followers check with the leader first"],
])("the title of %s names its read method, except in a role-play", (run, seconds, title) => {
  const played = play(scenario, `${run}.txt`, seconds);
  expect(figureOf(played, "airport")).toMatchObject({ title });
  expect(figureOf(played, "terminal")).toMatchObject({ title: "Where’s the show?" });
});

test("a slow clock stretches the lease", () => {
  const { timer, speed } = factsAt("7-a-slow-clock", 7.6).desks[0]!;
  expect(speed).toBe(70);
  expect(timer!.length / 1e6).toBeCloseTo(4.3, 1);
});

test("late replies renew a lease that began when the heartbeat was sent", () => {
  const run = play(scenario, "8-a-late-answer.txt", 7.55);
  const { chart, renewedAt, requests } = (figureOf(run, "timeline") as Illustration<Leases>).facts;
  expect(renewedAt).toBeGreaterThan(chart.lines[0]!.spans[0]!.from + 3e6);
  expect(requests.map(({ state }) => state)).toEqual(["served", "waiting"]);
});

test("a very old value is still stale, and doesn’t become the show again", () => {
  const script = [
    "seed 1; set reads follower; set workload busy; at 0s fire n1 electionTimeout",
    "at 2s partition n3 c1 | n1 n2 c2; at 29s set workload off; at 30s client c1 read x via n3",
  ].join("; ");
  const { show, clients, desks } = (
    figureOf(play(scenario, script, 31), "airport") as Illustration<Airport>
  ).facts;
  expect(clients[0]).toMatchObject({ state: "misled", flewTo: desks[2]!.city });
  expect(show).toBe(desks[0]!.city);
});
