/** Tests the kitchen's facts at the lesson's decisive moments. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Kitchen } from "../../protocols/consistent-hashing/kitchen.ts";
import { RUSH } from "../../protocols/consistent-hashing/rush.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const factsAt = (run: string, seconds: number, id = "kitchen") =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration<Kitchen>).facts;

test("the highlighted arcs stay on the ring after their server leaves", () => {
  const facts = factsAt("7-twenty-places", 3, "one-server");
  expect(facts.points.filter(({ at }) => facts.spotlight?.includes(at))).toHaveLength(20);
  expect(facts.occupied.filter((at) => facts.spotlight?.includes(at))).toEqual([]);
});

test("a fourth server changes the pizza’s remainder to 0", () => {
  expect(factsAt("2-one-node-more", 2).division).toMatchObject({ by: 4, remainder: 0 });
});

test.each([
  ["2-one-node-more", 8],
  ["4-a-node-joins", 0],
  ["6-one-place", 0],
])("in %s, %i keys move between old servers because of a join", (run, wasted) => {
  expect(factsAt(run, 2.5).wasted).toHaveLength(wasted);
});

test("with one position each, the shelves are uneven", () => {
  expect(factsAt("6-one-place", 0.95).servers.map(({ count }) => count)).toEqual([3, 1, 9, 3]);
});

test("three of the six servers have one key, and one of them has a full successor", () => {
  const { servers } = factsAt("6-challenge", 0.95, "retirees");
  const clockwise = servers.toSorted((a, b) => a.seats[0]! - b.seats[0]!);
  expect(clockwise.map(({ id, count }) => `${id}:${count}`).join(" ")).toBe(
    "s2:1 s6:2 s4:1 s5:2 s1:1 s3:9",
  );
});

test("a server that leaves takes its virtual nodes with it", () => {
  expect(factsAt("7-toy", 3.5)).toMatchObject({ points: { length: 20 }, occupied: { length: 15 } });
});

test("the pizza’s other replicas would be on the next two servers", () => {
  expect(factsAt("9-a-crash", 2, "replicas").replicas).toEqual(["s1", "s3"]);
});

test("the lab’s counter has no plate for a lost key", () => {
  expect(factsAt("8-a-deletes-early", 1.85, "counter")).toMatchObject({
    keys: { length: 14 },
    headline: { title: "2 of 16", text: "keys lost" },
  });
});

test.each([
  ["s4", "s5", "5 moves"],
  ["s5", "s4", "8 moves"],
])("adding %s and then %s takes %s", (first, second, title) => {
  const script = `set nodes 3
set keys 16
set virtual 1
set churn off
set workload off
at 1s client c1 join ${first}
at 4s client c1 join ${second}`;
  expect(figureOf(play(scenario, script, 7), "spare-e")).toMatchObject({
    facts: { hasTally: true, headline: { title } },
  });
});

test.each([
  [["s6", "s4", "s5"], "5 moves"],
  [["s5", "s4", "s6"], "10 moves"],
])("adding %s takes %s, not counting D’s earlier departure", (order, title) => {
  const script = [
    "set nodes 4; set keys 16; set virtual 1; set churn off; set workload off",
    "at 100ms client c1 leave s4",
    ...order.map((id, i) => `at ${4 + 3 * i}s client c1 join ${id}`),
  ].join("; ");
  expect(figureOf(play(scenario, script, 13), "three-spares")).toMatchObject({
    facts: { headline: { title } },
  });
});

test("the pizza’s former owner stays the same while the pizza moves", () => {
  for (const seconds of [0.95, 1.5, 3])
    expect(factsAt("2-one-node-more", seconds).formerOwners["k16"]).toBe("s3");
});

test("the hot key’s puzzle has the rings that its rules were tested with", () => {
  const rings = RUSH.rings.map(({ recipes }) => [
    recipes
      .slice(0, -1)
      .map(({ servers }) => servers[0])
      .join(""),
    recipes.at(-1)!.servers,
  ]);
  expect(rings).toEqual([
    ["220322021223202", [3, 0, 2, 1]],
    ["123313331021022", [0, 2, 1, 3]],
    ["320111022021022", [0, 2, 1, 3]],
    ["320101132232012", [0, 2, 3, 1]],
  ]);
});

test("retiring four servers marks every key that moved and gives the fullest shelf", () => {
  const script = [
    "set nodes 6; set keys 16; set virtual 1; set churn off; set workload off",
    ...["s2", "s4", "s5", "s6"].map((id, i) => `at ${1 + 2 * i}s client c1 leave ${id}`),
  ].join("; ");
  const { facts } = figureOf(play(scenario, script, 10), "retirees") as Illustration<Kitchen>;
  expect(facts.keys.filter(({ moved }) => moved)).toHaveLength(6);
  expect(facts).toMatchObject({ headline: { title: "9 keys" }, movedTwice: [] });
});

test("the tally says how many moves were wasted", () => {
  const script = `set nodes 4; set keys 16; set virtual 1; set churn off; set workload off
at 100ms client c1 leave s4; at 4s client c1 join s4; at 7s client c1 join s6`;
  expect(figureOf(play(scenario, script, 10), "three-spares")).toMatchObject({
    facts: { headline: { title: "5 moves", text: "2 wasted" } },
  });
});

test("a spotlight counts its server’s keys only until that server leaves", () => {
  expect(factsAt("7-twenty-places", 0.95, "one-server").headline).toEqual({
    title: "4 of 16",
    text: "belong to s3",
  });
  expect(factsAt("7-twenty-places", 3, "one-server").headline.text).toBe("keys moved");
});

test("the lab’s picture has a ring only under a placement that uses one", () => {
  expect(factsAt("6-one-place", 0.95, "counter").points).toHaveLength(4);
  expect(factsAt("1-the-remainder", 0.95, "counter").points).toEqual([]);
});

test.each([
  ["1s", true],
  ["1.5s", false],
])("if the handoff starts at %s, whether Alice’s read is slow is %s", (start, wasSlow) => {
  const moves = [`at ${start} client c2 join s5`, "at 1.4s client c1 read k3"];
  const script = [
    "set nodes 4; set keys 16; set virtual 1; set churn off; set workload off",
    ...(wasSlow ? moves : moves.toReversed()),
  ].join("; ");
  expect(figureOf(play(scenario, script, 4), "new-chef")).toMatchObject({ facts: { wasSlow } });
});
