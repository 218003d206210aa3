/** Tests the facts of the pictures at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Waits } from "../../protocols/publish-subscribe/close-ups.ts";
import type { Topic } from "../../protocols/publish-subscribe/topic.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test.each([
  ["4-commit-first", { coupons: 0, mailer: null, isSkipped: true }],
  ["4-crash", { coupons: 1, mailer: "c2", isSkipped: false }],
])("in %s, Ann's order ends with %o", (run, order) => {
  expect(figureAt(run, 6.2, "steps")).toMatchObject({ facts: { orders: [order] } });
});

test.each([
  ["8-three-eager", true],
  ["8-three-cooperative", false],
])("in %s, whether the healthy partitions stall is %s", (run, isStalled) => {
  expect(figureAt(run, 17.5, "owners")).toMatchObject({
    facts: { shelves: [{ isStalled: true }, { isStalled }, { isStalled }] },
  });
});

test.each([
  ["9-acks-leader", true],
  ["9-acks-all", false],
])("in %s, whether the bike is lost is %s", (run, isLost) => {
  expect(figureAt(run, 8.5, "watermark")).toMatchObject({
    facts: { orders: [{ item: "Book" }, { item: "Bike", isLost }] },
  });
});

test("the rush shows each customer at the front of the line once", () => {
  expect(figureAt("6-batches", 14.9, "backlog")).toMatchObject({
    facts: { orders: ["Bob", "Fay", "Ann", "Joe"].map((key) => ({ key })) },
  });
});

test.each([
  [3.5, "c1", 1],
  [6.6, "c2", 2],
])(
  "in the scene about the pause, at %d s, %s owns P0 in generation %d",
  (time, owner, generation) => {
    expect(figureAt("5-pause", time, "generations")).toMatchObject({
      facts: { shelves: [{ flags: [{ owner, generation }] }] },
    });
  },
);

test("the rush shows the served customers once no one is waiting", () => {
  expect(figureAt("6-one-event", 4, "backlog")).toMatchObject({
    facts: { orders: [{ key: "Ann", coupons: 1 }] },
  });
});

test("a repeat customer's tally counts every order and coupon", () => {
  expect(figureAt("8-three-eager", 11.9, "owners")).toHaveProperty("facts.tallies", {
    Ann: { orders: 2, coupons: 1 },
    Bob: { orders: 2, coupons: 2 },
    Cam: { orders: 2, coupons: 2 },
  });
});

const labAt = (script: string, seconds: number) =>
  figureOf(play(scenario, script, seconds), "free-play");

test("the lab shows the screen, and no picture if a mailer doesn't fit", () => {
  expect(labAt("seed 1", 1)).toHaveProperty("facts.readers.0.kind", "screen");
  expect(labAt("set consumers 10", 1)).toBeNull();
});

test("in the lab, a restarted mailer has forgotten its event", () => {
  expect(labAt("at 4s crash c1; at 5s restart c1", 5.1)).toHaveProperty(
    "facts.readers.1.task",
    null,
  );
});

test("in a scene, a restarted mailer has forgotten its event too", () => {
  expect(figureAt("2-away", 3.48, "topic")).toHaveProperty("facts.readers.1.task", null);
});

test("Ann's event isn't skipped while the broker is still waiting for the crashed mailer", () => {
  expect(figureAt("4-commit-first", 4, "steps")).toMatchObject({
    facts: {
      sessionTimeout: 3_000_000,
      readers: [{ expires: 5_100_000 }, {}],
      orders: [{ isSkipped: false }],
    },
  });
});

test.each([
  ["5-pause", 7.75, 0, "open"],
  ["5-pause", 7.8, 0, "refused"],
  ["4-commit-first", 2.55, 0, "open"],
  ["4-commit-first", 2.7, 0, "saved"],
  ["4-crash", 6.2, 1, "saved"],
])("in %s at %d s, mailer %d knows its commit as %s", (run, time, i, commit) => {
  expect(figureAt(run, time, "steps")).toHaveProperty(`facts.readers.${i}.task.commit`, commit);
});

test.each([
  [1, false],
  [3, true],
  [10, false],
])("with batches of %i, whether everyone waits under 2 s is %s", (batch, isMet) => {
  const script = `seed 1; set others none; set consumers 1; set partitions 1; set session 45s; set batch ${batch}; latency all 100ms`;
  const { facts } = figureOf(play(scenario, script, 30), "waits") as Illustration<Waits>;
  expect(facts.waits.every((wait) => wait < 2e6)).toBe(isMet);
});

test.each([
  ["4-crash", ["c1 crashed", "c1 removed", "c2 fetched", "c2 sent", "c2 committed"]],
  ["4-commit-first", ["c1 committed", "c1 crashed", "c1 removed"]],
])("in %s, the milestones after Mailer 1 gets the order are %j", (run, rest) => {
  const { facts } = figureAt(run, 6.2, "steps") as Illustration<Topic>;
  expect(facts.milestones.map(({ node, kind }) => `${node} ${kind}`)).toEqual([
    "broker stored",
    "c1 fetched",
    ...rest,
  ]);
});

test("the screen misses only the orders that were published while it was down", () => {
  expect(figureAt("2-away", 4.95, "topic")).toMatchObject({
    facts: { readers: [{ kind: "screen", missed: ["Bob", "Cam"] }, { missed: [] }] },
  });
});

test.each([
  ["4-commit-first", "bad"],
  ["4-crash", "plain"],
])("in %s, the tone of the coupon count is %s", (run, tone) => {
  const { world } = play(scenario, `${run}.txt`, 6.2);
  const values = scenario.metrics.flatMap((metric, i) => metric.read(world.metrics[i], world));
  expect(values.find(({ id }) => id === "emails")?.tone).toBe(tone);
});
