import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("only Bob's side has a majority", () => {
  expect(figureOf(play(scenario, "3-same-script.txt", 2.8), "majority")).toMatchObject({
    facts: {
      counts: { c1: { heard: ["n1", "n2"], isRefused: true }, c2: { heard: { length: 3 } } },
    },
  });
});

test("a request that never reaches a replica doesn't inherit the last one's majority", () => {
  const script =
    "set workload off; at 100ms client c1 write x Zoo; at 1s cut c1-n1; at 1.1s client c1 write x Park";
  expect(figureOf(play(scenario, script, 1.5), "majority")).toHaveProperty("facts.counts.c1", null);
});

test("a refused write leaves Alice at the zoo, but a refused read leaves her without a place", () => {
  expect(figureOf(play(scenario, "3-same-script.txt", 2.8), "town")).toMatchObject({
    facts: { places: { c1: "Zoo", c2: "Zoo" }, wasRefused: true },
  });
  expect(figureOf(play(scenario, "10-try-again.txt", 3.55), "town")).not.toHaveProperty(
    "facts.places.c1",
  );
});

test("Park is erased after the partition heals, but Alice still goes there", () => {
  expect(figureOf(play(scenario, "6-after-the-heal.txt", 3), "town")).toMatchObject({
    facts: {
      places: { c1: "Park", c2: "Lake" },
      copies: Array.from({ length: 5 }, () => ({ values: ["Lake"] })),
    },
  });
});

test("the lab's picture follows Alice to another replica, and has no room for nine", () => {
  expect(figureOf(play(scenario, "crash n1", 4), "cluster")).toHaveProperty("facts.targets", [
    "n2",
    "n5",
  ]);
  expect(figureOf(play(scenario, "set servers 9", 0), "cluster")).toBeNull();
});

test("the town has the slow link, each client's wait, and the replica that took each write", () => {
  expect(figureOf(play(scenario, "7-no-partition.txt", 3), "town")).toMatchObject({
    facts: {
      distant: ["n5"],
      waits: { c1: expect.stringMatching(/^0\.2/), c2: expect.stringMatching(/^0\.2/) },
      copies: Array.from({ length: 5 }, () => ({ by: "n1" })),
    },
  });
});

test("the final challenge's picture follows a read that is forwarded twice", () => {
  const script =
    "set workload off; set mode CA; set silence carry-on; at 900ms cut n1-n5; at 4s client c2 read x";
  expect(figureOf(play(scenario, script, 5), "wires")).toHaveProperty("facts.route", [
    ["n5", "n2"],
    ["n2", "n1"],
  ]);
});

test("only D is in both Alice's majority and Bob's", () => {
  const run = play(scenario, "8-a-majority-first.txt", 2.5);
  expect(figureOf(run, "majority")).toMatchObject({
    facts: {
      counts: {
        c1: { heard: expect.arrayContaining(["n1", "n3", "n4"]) },
        c2: { heard: expect.arrayContaining(["n2", "n4", "n5"]) },
      },
    },
  });
});

test("Alice's write reaches E 91 ms after Bob's read", () => {
  expect(figureOf(play(scenario, "8-toy-ap.txt", 2.6), "distances")).toMatchObject({
    facts: { wasStale: true, lead: -91 },
  });
});

test("of Bob's majority, only D had Park when it answered", () => {
  expect(figureOf(play(scenario, "8-a-majority-first.txt", 2.5), "town")).toHaveProperty(
    "facts.counts.c2.had",
    { n2: "Zoo", n4: "Park", n5: "Zoo" },
  );
});

test("CP mode gives up availability, and AP mode gives up consistency", () => {
  expect(figureOf(play(scenario, "3-same-script.txt", 2.8), "town")).toMatchObject({
    facts: { wasStale: false, wasRefused: true },
  });
  expect(figureOf(play(scenario, "3-same-script-ap.txt", 2.8), "town")).toMatchObject({
    facts: { wasStale: true, wasRefused: false },
  });
});

test("only the first scene's town is an introduction", () => {
  const run = play(scenario, "1-two-promises.txt", 1.65);
  expect(figureOf(run, "introduction")).toMatchObject({
    facts: { isIntroduction: true, places: { c1: "Park" } },
  });
  expect(figureOf(run, "town")).not.toHaveProperty("facts.isIntroduction");
});
