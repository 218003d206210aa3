import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Branches, Shop } from "../../protocols/anti-entropy/shop.ts";
import type { Shipment, Trees } from "../../protocols/anti-entropy/trees.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const shopAt = (run: string, seconds: number): Shop =>
  (figureOf(play(scenario, run, seconds), "shop") as Illustration<Shop>).facts;

const treesAt = (run: string, seconds: number): Trees =>
  (figureOf(play(scenario, run, seconds), "asked") as Illustration<Trees>).facts;

test("the laptop goes to Rome although Fay entered Oslo", () => {
  expect(shopAt("1-missed.txt", 2)).toMatchObject({ wanted: "Oslo", shippedTo: "Rome" });
});

test("Fay lives in Oslo while her update is still in flight", () => {
  expect(shopAt("1-missed.txt", 1.05).wanted).toBe("Oslo");
});

test("a second lookup clears the wrong delivery", () => {
  expect(shopAt("1-missed.txt", 3.75).shippedTo).toBeNull();
});

test("an old row beats a purged delete, but not a tombstone", () => {
  expect(shopAt("5-forgotten.txt", 3.7).reason).toBe("Anything beats an empty spot.");
  expect(shopAt("5-tombstone.txt", 3.7).reason).toBe("The newer one wins.");
});

test("the shop tells an erased row from a purged tombstone", () => {
  expect(shopAt("5-forgotten.txt", 2.15).forgot).toEqual({ n1: "erased" });
  expect(shopAt("6-holiday.txt", 5).forgot).toEqual({});
  expect(shopAt("6-holiday.txt", 15).forgot).toEqual({ n1: "purged" });
});

test("after a long outage, the first repair comes after the purge", () => {
  const { deleted, grace, repairs } = shopAt("6-holiday.txt", 15).race!;
  expect(repairs[0]).toBeGreaterThan(deleted + grace);
});

test("a repair refills a wiped replica with every row but Fay's", () => {
  expect(shopAt("6-wiped.txt", 13.45).others).toEqual([15, 0]);
  expect(shopAt("6-wiped.txt", 14.6)).toMatchObject({
    others: [15, 15],
    refilled: 15,
    copies: [null, null],
  });
});

test("the search compares seven hashes and sends one leaf", () => {
  expect(treesAt("1-missed.txt", 3.46)).toMatchObject({ checks: { length: 7 }, sent: [2] });
});

test("the role-play's repairs fix Ned's row, and then Hal's and Ned's", () => {
  expect(treesAt("3-you-search.txt", 2.55).fixed).toEqual([13]);
  expect(treesAt("3-you-search.txt", 4.65).fixed).toEqual([7, 13]);
});

test.each([
  [2.07, ["502", "387", "df2", "031"]],
  [4.17, ["cfc", "571"]],
])("at %f s, A has the hashes that the role-play quotes", (seconds, quoted) => {
  const own = treesAt("3-you-search.txt", seconds).levels.flatMap((level) => level.map(([a]) => a));
  expect(own).toEqual(expect.arrayContaining(quoted));
});

test("the lab's picture shows a third replica that misses a write, until a repair", () => {
  const script = "set workload off; crash n3; at 1s client c1 write f Oslo; at 3s restart n3";
  const factsAt = (seconds: number) =>
    (figureOf(play(scenario, script, seconds), "branches") as Illustration).facts;
  const branches = ["Oslo", "Oslo", "Rome"].map((value) => ({ fay: { value } }));
  expect(factsAt(2)).toMatchObject({ branches, differing: 1 });
  expect(factsAt(10)).toMatchObject({ differing: 0 });
  const rootsAt = (seconds: number) =>
    new Set((factsAt(seconds) as Branches).branches.map(({ root }) => root));
  expect([rootsAt(2).size, rootsAt(10).size]).toEqual([2, 1]);
});

test("the lab's picture tells a missed timestamp from a missed value", () => {
  const factsAfter = (city: string) => {
    const script = `set workload off; crash n3; at 1s client c1 write f ${city}`;
    return (figureOf(play(scenario, script, 2), "branches") as Illustration).facts;
  };
  expect(factsAfter("Rome")).toMatchObject({ differing: 1, valuesMatch: true });
  expect(factsAfter("Oslo")).toMatchObject({ differing: 1, valuesMatch: false });
});

test("the deleted address gets a delivery only without a tombstone", () => {
  expect(shopAt("5-forgotten.txt", 4).shippedTo).toBe("Rome");
  expect(shopAt("5-tombstone.txt", 4)).toMatchObject({
    shippedTo: null,
    copies: [{ value: null }, { value: null }],
  });
});

test("only a medium leaf stays within both of the toy's limits", () => {
  const winners = [100, 200, 400].filter((rows) => {
    const script = `seed 1; set workload off; set replicas 2; set repair hourly; latency all 100ms; set table ${rows}; at 1s fire n1 repair`;
    const { hashes, sent, total } = (
      figureOf(play(scenario, script, 3.05), "shipment") as Illustration<Shipment>
    ).facts;
    return hashes <= 55_000 && sent!.rows / total < 0.25;
  });
  expect(winners).toEqual([200]);
});

test.each([100, 700])("with %d rows per leaf, the crates are as full as the truck", (rows) => {
  const script = `seed 1; set workload off; set replicas 2; set repair hourly; latency all 100ms; set table ${rows}; at 1s fire n1 repair`;
  const { leaves, sent, total } = (
    figureOf(play(scenario, script, 3.05), "shipment") as Illustration<Shipment>
  ).facts;
  expect(sent!.missed.filter(Boolean)).toHaveLength(Math.round((leaves * sent!.rows) / total));
});

test("the shop remembers the timestamp that a repair replaced", () => {
  expect(shopAt("5-tombstone.txt", 3.7).replacedAt).toBe(0);
  expect(shopAt("5-forgotten.txt", 3.7).replacedAt).toBeNull();
});

test("the trees count a leaf each time that it's sent, and keep Bob's answer", () => {
  const script = [
    "set workload off; set replicas 2; set repair hourly; latency all 100ms",
    "at 0.9s cut n1-n2; at 1s client c1 write m Oslo; at 1.5s heal; at 2s fire n1 repair",
    "at 3.9s cut n1-n2; at 4s client c1 write n Kiel; at 4.5s heal; at 5s fire n1 repair",
    "at 7s client c2 read n",
  ].join("; ");
  const { facts } = figureOf(play(scenario, script, 8), "both-trees") as Illustration<Trees>;
  expect(facts).toMatchObject({ shipped: 4, lookup: { row: 13, city: "Kiel" } });
});
