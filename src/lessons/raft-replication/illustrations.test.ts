import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import type { Yard } from "./illustrations.ts";
import { scenario } from "./scenario.ts";

const factsAt = (run: string, seconds: number, id = "trains") =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration<Yard>).facts;

test("only a read that misses a confirmed booking misleads its client", () => {
  expect(factsAt("1-no-restriction", 10).clients[0]).toMatchObject({
    flewTo: "Rome",
    state: "misled",
  });
  expect(factsAt("10-restriction", 10).clients[0]).toMatchObject({
    flewTo: "Oslo",
    state: "served",
  });
});

test("the servers whose logs end later refuse the candidate", () => {
  expect(factsAt("3-who-may-lead", 5.48).trains.map(({ vote }) => vote)).toEqual([
    "no",
    "no",
    null,
    null,
    "yes",
  ]);
});

test("a candidate’s voters are listed, but not an established leader’s", () => {
  expect(factsAt("3-who-may-lead", 5.48).voters).toEqual(["n4", "n5"]);
  expect(factsAt("10-restriction", 10).voters).toEqual([]);
});

test("a repair carries every entry after the last match", () => {
  const { after, cargo, city } = factsAt("5-found-and-overwritten", 9.87).trains[2]!;
  expect([after?.index, city]).toEqual([2, "Rome"]);
  expect(cargo.map(({ text }) => text)).toEqual(["no-op", "Paris", "no-op"]);
});

test("Figure 8 has four leaders and runs without the commit rule", () => {
  const { leaders, ruleOff } = factsAt("6-an-old-entry", 7.59);
  expect(leaders.map(({ id }) => id)).toEqual(["n1", "n5", "n1", "n5"]);
  expect(ruleOff).toBe("Broken Raft: any majority commits");
});

test("steady reads and writes of two keys mislead no one", () => {
  const run = play(scenario, "seed 1; set workload busy", 0);
  for (let time = 0; time < 12e6; time += 50_000) {
    run.seek(time);
    const { clients } = (figureOf(run, "trains") as Illustration<Yard>).facts;
    expect(clients.map(({ state }) => state)).not.toContain("misled");
  }
});

test("a booking of a later show doesn’t move the next one", () => {
  const script = "set workload off; at 4s client c1 write x Oslo; at 6s client c2 write y Rome";
  expect(figureOf(play(scenario, script, 8), "trains")).toMatchObject({
    facts: { show: "Oslo", clients: [{ says: "Booked Oslo" }, { says: "Party in Rome" }] },
  });
});

test("only the servers that stored an overwritten booking report it as erased", () => {
  const { trains } = factsAt("5-found-and-overwritten", 9.95);
  expect(trains.map(({ erased }) => erased)).toEqual([null, null, "Lima", "Lima", null]);
});

test("a client is stuck behind a partition, but not during a healthy write", () => {
  expect(factsAt("4-two-versions", 4.15).clients[0]!.isStuck).toBe(true);
  expect(factsAt("2-stored-then-committed", 3.76).clients[0]!.isStuck).toBe(false);
});

test("a picture of the entries shows an election, but not its pre-vote", () => {
  expect(factsAt("3-who-may-lead", 5.48, "entries").isElecting).toBe(false);
  expect(factsAt("3-who-may-lead", 5.8, "entries").isElecting).toBe(true);
});

test("voters compare logs only under the election restriction", () => {
  expect(factsAt("3-who-may-lead", 5.3).compared?.text).toBe("Rome");
  expect(factsAt("1-no-restriction", 5.3).compared).toBeNull();
});

test("every calendar says Rome before the lesson starts", () => {
  for (const { city } of factsAt("1-no-restriction", 3.42).trains) expect(city).toBe("Rome");
});

test("a snapshot replaces the leader's log, and then the follower's", () => {
  const basesAt = (seconds: number) =>
    factsAt("9-snapshot", seconds, "catch-up").trains.map(({ baseIndex }) => baseIndex);
  expect(basesAt(6.9)).toEqual([7, 0]);
  expect(basesAt(8)).toEqual([7, 7]);
});

test("the comparison still knows why D was refused after D has caught up", () => {
  const { refusal, trains } = factsAt("10-restriction", 10, "two-trains");
  expect(refusal).toEqual({ candidate: "n4", voters: ["n1", "n2"], city: "Oslo" });
  expect(trains[1]!.log.map(({ text }) => text)).toContain("Oslo");
  expect(factsAt("10-restriction", 5.2, "two-trains").refusal).toBeNull();
  expect(factsAt("1-no-restriction", 10, "two-trains").refusal).toBeNull();
});
