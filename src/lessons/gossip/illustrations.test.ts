import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Crowd, Rounds, Venues } from "../../protocols/epidemic/crowd.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const crowdAt = (run: string, seconds: number): Crowd =>
  (figureOf(play(scenario, run, seconds), "crowd") as Illustration<Crowd>).facts;

test("three of the fourth round's eight messages are wasted", () => {
  const calls = crowdAt("1-one-tells-one.txt", 3.45).calls.filter(({ round }) => round === 4);
  expect(calls).toHaveLength(8);
  expect(calls.filter(({ result }) => result === "wasted")).toHaveLength(3);
});

test("a dead rumor is the end only if anti-entropy is off", () => {
  expect(crowdAt("4-enough.txt", 4.85).isOver).toBe(true);
  expect(crowdAt("5-cut-off.txt", 7.05).isOver).toBe(false);
});

test("Cleo's lost message is recorded from its sender to its receiver", () => {
  expect(crowdAt("6-nobody-is-needed.txt", 2.3).calls.at(-1)).toMatchObject({
    from: "n3",
    to: "n15",
    result: "lost",
  });
});

test("the count doubles at first, and the last fan hears in round 8", () => {
  expect(figureOf(play(scenario, "1-one-tells-one.txt", 5.4), "stragglers")).toMatchObject({
    facts: { informed: [1, 2, 4, 8, 13, expect.any(Number), 19, 19, 20] },
  });
});

test("in the race, pull starts later than push and finishes sooner", () => {
  const [push, pull] = ["3-toy-push.txt", "3-race-pull.txt"].map(
    (run) => (figureOf(play(scenario, run, 7), "race") as Illustration<Rounds>).facts.informed,
  );
  expect(pull![1]).toBeLessThan(push![1]!);
  expect(pull!.length).toBeLessThan(push!.length);
});

test("the lab's picture counts only the running fans that have the newest update", () => {
  const script = "at 0s fire n1 news; at 8s crash n2; at 8s fire n3 news; at 8s cut n4-n5";
  expect(figureOf(play(scenario, script, 8.001), "field")).toMatchObject({
    facts: { informed: 1, spreading: 1, cuts: [["n4", "n5"]] },
  });
});

test.each([
  ["at 1.8s crash n9", "n11"],
  ["at 2.9s crash n9", null],
])("after “%s”, the front row goes to %s", (move, winner) => {
  const run = play(
    scenario,
    `seed 21; set members 20; set k never; rule anti-entropy off; ${move}`,
    3.45,
  );
  expect(figureOf(run, "front-row")).toMatchObject({ facts: { winner } });
});

test("a round that reaches no one new still gets its column", () => {
  expect(figureOf(play(scenario, "1-one-tells-one.txt", 4.95), "stragglers")).toMatchObject({
    facts: { informed: [1, 2, 4, 8, 13, 17, 19, 19] },
  });
});

test("a rumor isn't over while its last copy is in flight", () => {
  const script = `set members 20
rule anti-entropy off
latency all 400ms
at 1.8s crash n1`;
  const { fans, isOver } = crowdAt(script, 1.85);
  expect(fans.filter(({ state }) => state === "infective")).toEqual([]);
  expect(isOver).toBe(false);
});

test("only k = 4 fills the house within the toy's budget of 110 pushes", () => {
  const winners = [1, 2, 3, 4, 5, 6].filter((k) => {
    const run = play(scenario, `seed 104; set members 20; set k ${k}; rule anti-entropy off`, 9);
    const { fans, cost } = (figureOf(run, "bill") as Illustration<Venues>).facts;
    return cost!.sent <= 110 && fans.every(({ news }) => news);
  });
  expect(winners).toEqual([4]);
});

test("only a boost in round 6 gets everyone in before the doors close", () => {
  const winners = [1, 2, 3, 4, 5, 6].filter((round) => {
    const script = `seed 58; set members 20; set k never; rule anti-entropy off; at 1.1s set boost ${round}`;
    const factsAt = (seconds: number) =>
      (figureOf(play(scenario, script, seconds), "last-call") as Illustration<Crowd>).facts;
    expect([factsAt(4.3).isOver, factsAt(4.45).isOver]).toEqual([false, true]);
    return factsAt(4.45).fans.every(({ news }) => news);
  });
  expect(winners).toEqual([6]);
});

test.each([
  ["push", 5, { sent: 230, budget: 150 }],
  ["pull", 5, { sent: 240, budget: 150 }],
  ["pull", 1, undefined],
])(
  "the final's budget counts every message of a second half of %s with fan-out %d",
  (mode, fanOut, overrun) => {
    const plan = `at 1.4s set mode push; at 1.4s set fan-out 5; at 2.46s set mode ${mode}; at 2.46s set fan-out ${fanOut}`;
    const run = play(
      scenario,
      `seed 7; set members 20; set k never; rule anti-entropy off; ${plan}`,
      3.46,
    );
    expect((figureOf(run, "budget") as Illustration<Crowd>).facts.overrun).toEqual(overrun);
  },
);

test("the final's doors close after the last message of its fourth gossip round", () => {
  const script =
    "seed 7; set members 20; set k never; rule anti-entropy off; at 1.4s set mode pull; at 1.4s set fan-out 2";
  for (const id of ["final-call", "budget"]) {
    const factsAt = (seconds: number) =>
      (figureOf(play(scenario, script, seconds), id) as Illustration<Crowd>).facts;
    expect([factsAt(3.3).isOver, factsAt(3.46).isOver]).toEqual([false, true]);
    expect(factsAt(3.45).fans).toEqual(factsAt(3.49).fans);
  }
});

test("13 fans know when the boost in round 6 starts", () => {
  const { fans } = crowdAt("2-challenge.txt", 3.99);
  expect(fans.filter(({ news }) => news)).toHaveLength(13);
});
