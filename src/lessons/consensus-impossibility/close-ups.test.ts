import { expect, test } from "vitest";
import type { Cards, Illustration } from "#sdk";
import type { Mountain } from "../../protocols/consensus-impossibility/mountain.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const closeUp = (id: string, script: string, seconds: number) =>
  figureOf(play(scenario, `${script}.txt`, seconds), id) as Cards;

test("the scheduler restores the votes by delaying three messages", () => {
  expect(closeUp("trick", "3-hostile", 1.11).rows[0]!.cards[1]!.tokens).toHaveLength(2);
  const trick = closeUp("trick", "3-hostile", 1.26);
  expect(trick.rows[0]!.cards[1]).toMatchObject({
    stamp: "delays n1",
    tokens: [{ text: "vote to n2" }, { text: "vote to n3" }, { text: "proposal to n3" }],
  });
  expect(trick.below).toBe("Right back where they started.");
});

test("the scripted first round shows the same trick as the hostile scheduler", () => {
  for (const seconds of [1.11, 1.23, 1.26])
    expect(closeUp("trick", "3-first-round", seconds)).toEqual(
      closeUp("trick", "3-hostile", seconds),
    );
});

test("the rule that applies to Bob stands out", () => {
  const current = (script: string) =>
    closeUp("rulebook", script, 1.23).rows[0]!.cards.find((card) => card!.state)!.title;
  expect(["1-one-round", "3-hostile", "2-crashed"].map(current)).toEqual([
    "Two or more",
    "One",
    "None",
  ]);
});

test("Bob’s phone looks the same whether Alice is down or slow", () => {
  const bob = (script: string) =>
    (figureOf(play(scenario, script, 1.11), "quiet-mountain") as Illustration<Mountain>).facts
      .hikers[1];
  expect(bob("2-slow.txt")).toEqual(bob("2-crashed.txt"));
});

test("the hikers outwait the scheduler only if its delays are limited", () => {
  expect(closeUp("standoff", "7-patient", 2)).toMatchObject({ facts: { wait: 200, delay: 240 } });
  expect(closeUp("standoff", "7-limited", 2)).toMatchObject({ facts: { wait: 200, delay: 150 } });
});

test("the final challenge’s picture knows which links are slow", () => {
  const run = play(scenario, "2-slow.txt", 1.05);
  const { links = [] } = (figureOf(run, "your-mountain") as Illustration<Mountain>).facts;
  expect(links.filter(({ delay }) => delay > 150_000).map(({ from }) => from)).toEqual([
    "n1",
    "n1",
  ]);
});

test.each([
  ["rescue", "7-patient", 4.2, { round: 6, decision: null }],
  ["rescue", "7-limited", 4.2, { round: 1, decision: 1 }],
  ["tallies", "3-hostile", 3, { round: 9, decision: null }],
  ["tallies", "6-coins", 3, { round: 5, decision: 0 }],
])("the %s picture shows how %s turns out", (id, script, seconds, outcome) => {
  expect(closeUp(id, script, seconds)).toMatchObject({ facts: { outcome } });
});

test("the loop shows why each hiker’s vote stays the same", () => {
  const hikers = [
    { before: 1, reason: "proposal", after: 1 },
    { before: 1, reason: "proposal", after: 1 },
    { before: 0, reason: "fallback", after: 0 },
  ];
  expect(closeUp("loop", "3-first-round", 1.29)).toMatchObject({ facts: { hikers, round: 1 } });
});

test("only the limited network has a limit to draw", () => {
  expect(closeUp("rescue", "7-limited", 2)).toHaveProperty("facts.limit", 150);
  expect(closeUp("rescue", "7-patient", 2)).not.toHaveProperty("facts.limit");
});
