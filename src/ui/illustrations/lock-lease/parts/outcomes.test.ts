import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/lock-lease/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Delays, Depot } from "../../../../protocols/lease-lock/depot.ts";
import { featuredCheck } from "./featured.ts";
import { raceOf } from "./race.ts";

test("Bob’s arrow starts after Alice’s lease, and moves up if she releases the lock", () => {
  const raceAt = (time: number) =>
    raceOf(
      (figureOf(play(scenario, "5-challenge.txt", time), "delays") as Illustration<Delays>).facts,
    );
  expect(raceAt(2.2)).toEqual({ end: 5.1e6, departures: [2.56e6, 5.2e6] });
  expect(raceAt(4)).toEqual({ end: 2.92e6, departures: [2.56e6, 3.02e6] });
});

test("the final challenge keeps showing that Alice’s write was rejected", () => {
  const { facts } = figureOf(
    play(scenario, "5-fencing-token.txt", 11),
    "bus",
  ) as Illustration<Depot>;
  expect(featuredCheck(facts, true)).toMatchObject({ token: 33, isAccepted: false });
  expect(featuredCheck(facts, false)).toMatchObject({ token: 35, isAccepted: true });
});
