/** Tests the facts that the pictures show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Grid, SlowLink, Towers, Track } from "../../protocols/leader-election/pictures.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const factsAt = <Facts>(run: string, seconds: number, id: string) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration<Facts>).facts;

test("the bully’s worst case adds up to 29 messages", () => {
  expect(factsAt<Towers>("2-the-weakest", 2.9, "sent")).toMatchObject({
    messages: 29,
    replies: 10,
    carried: { n1: 5, n2: 4, n3: 3, n4: 2, n5: 1 },
  });
});

test("a node’s setback is an OK with no announcement, or a lost crown", () => {
  expect(factsAt<Towers>("1-the-bully", 2.62, "towers").setbacks).toEqual({});
  expect(factsAt<Towers>("3-you-are-p3", 4.32, "towers").setbacks).toEqual({ n3: "silenced" });
  expect(factsAt<Towers>("3-it-comes-back", 4.35, "towers").setbacks).toEqual({ n5: "deposed" });
});

test("only a message on a slow link is marked as slow", () => {
  expect(factsAt<Towers>("1-the-bully", 2.05, "towers").slow).toEqual([]);
  expect(factsAt<Towers>("8-slow", 2.55, "towers").slow).not.toEqual([]);
});

test("the slow link’s timeout bar fills just as the candidate takes the crown", () => {
  const { wait, timeout } = factsAt<SlowLink>("8-slow", 2.1, "slow-link");
  const end = (wait!.sent + timeout) / 1e6;
  const stateAt = (seconds: number) =>
    factsAt<SlowLink>("8-slow", seconds, "slow-link").members[4]!.state;
  expect([stateAt(end - 0.001), stateAt(end + 0.001)]).toEqual(["candidate", "leader"]);
});

test.each([
  ["at 1.5s cut n4-n6", "The auditor caught you!"],
  ["at 1.5s cut n3-n4; at 1.5s cut n3-n6", null],
])("the auditor notices only n4’s crown: %s", (cuts, shortfall) => {
  const run = play(scenario, `latency all 100ms; at 1.5s crash n5; ${cuts}`, 5.6);
  expect(figureOf(run, "audit")).toMatchObject({ facts: { shortfall } });
});

test("descending IDs travel one to six hops, and only the highest comes back", () => {
  expect(factsAt<Track>("5-worst-order", 2, "track")).toMatchObject({
    messages: 21,
    trips: { n1: { hops: 1 }, n5: { hops: 5, fate: "discarded" }, n6: { hops: 6, fate: "back" } },
  });
});

test("a crashed node ends the highest ID’s trip", () => {
  expect(factsAt<Track>("7-a-gap", 1.6, "track").trips["n6"]).toEqual({ hops: 1, fate: "lost" });
});

test("the lab shows the ring too, with only its latest election", () => {
  const run = play(scenario, "set algorithm ring; at 5s crash n2; at 6s restart n2", 7.01);
  expect(figureOf(run, "either-algorithm")).toMatchObject({
    name: "leader-election/track",
    facts: { messages: 1 },
  });
});

test("the tally is empty until a node notices the leader’s crash", () => {
  expect(figureOf(play(scenario, "2-the-weakest.txt", 1.95), "sent")).toMatchObject({
    facts: { messages: 0 },
  });
});

test("the grid has the worst case’s 29 messages, and the best case’s 5", () => {
  expect(factsAt<Grid>("2-the-weakest", 2.62, "grid").sent).toHaveLength(29);
  expect(factsAt<Grid>("3-it-comes-back", 2.52, "grid").sent).toHaveLength(5);
});

test.each([
  ["n1", 23],
  ["n2", 15],
  ["n3", 9],
  ["n5", 5],
])("without n4 and n6, %s’s election takes %i messages", (id, count) => {
  const script = `latency all 100ms; at 1.5s crash n6; at 1.5s crash n4; at 2s fire ${id} leaderTimeout`;
  const { facts } = figureOf(play(scenario, script, 3), "grid-goal") as Illustration<Grid>;
  expect(facts.sent).toHaveLength(count);
});

test.each([
  ["ask-twice", "at 1.5s crash n6; at 1.95s crash n5", "n4 won on its first try"],
  ["three-crowns", "at 1.95s cut n5-n6", "Only 2 of 3 crowns"],
  ["three-crowns", "at 1.95s cut n5-n6; at 1.95s cut n4-n6; at 1.95s cut n4-n5", null],
])("the picture “%s” says how “%s” falls short", (id, moves, shortfall) => {
  const run = play(scenario, `latency all 100ms; ${moves}`, 9);
  expect(figureOf(run, id)).toMatchObject({ facts: { shortfall } });
});

test.each([
  [2.3, true],
  [2.05, false],
])("the rent is late only if n5 crashes after its OK: %s s", (seconds, isLate) => {
  const script = `latency all 100ms; at 1.5s crash n6; at 2s fire n4 leaderTimeout; at ${seconds}s crash n5`;
  expect(figureOf(play(scenario, script, 4.3), "ask-twice")).toMatchObject({ facts: { isLate } });
});
