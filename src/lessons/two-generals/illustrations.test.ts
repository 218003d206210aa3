import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("Bob marches alone after his ack is captured", () => {
  expect(figureOf(play(scenario, "2-the-confirmation-is-lost.txt", 2.6), "valley")).toMatchObject({
    facts: { attackers: ["g2"], acks: 1, captures: [{ number: 1, isUnread: false }] },
  });
});

test("a new night clears the road and the battlefield", () => {
  expect(figureOf(play(scenario, "4-four-nights.txt", 5.01), "valley")).toMatchObject({
    facts: { night: 3, attackers: null, captures: [] },
  });
});

test("the chain of nights forces Bob to attack without a plan", () => {
  const both = [true, true];
  expect(figureOf(play(scenario, "4-four-nights.txt", 8.6), "contradiction")).toMatchObject({
    facts: {
      nights: [
        { sameFor: null, attacks: both },
        { sameFor: 0, attacks: both },
        { sameFor: 1, attacks: both },
        { sameFor: 0, attacks: both },
        { night: null, sameFor: 1, attacks: [false, true] },
      ],
    },
  });
});

test("night falls even while Alice is down", () => {
  expect(figureOf(play(scenario, "at 2.7s crash g1", 3.5), "valley")).toMatchObject({
    facts: { night: 2, attackers: null },
  });
});

test("a plan that reaches a crashed general is unread, not captured", () => {
  expect(figureOf(play(scenario, "at 0.5s crash g2", 1.9), "valley")).toMatchObject({
    facts: { captures: [{ number: 0, isUnread: true }] },
  });
});

test("losing ack 2 leaves two levels of knowledge", () => {
  expect(figureOf(play(scenario, "3-two-confirmations.txt", 2.6), "knowledge")).toMatchObject({
    facts: { received: 1 },
  });
});

test("the valley knows how many messengers carry each message", () => {
  expect(figureOf(play(scenario, "6-ten-copies.txt", 1.2), "valley")).toMatchObject({
    facts: { copies: 10 },
  });
});

test("the calendar exists before the first dawn, so a toy keeps its handles while it restarts", () => {
  expect(figureOf(play(scenario, "6-toy-copies.txt", 0.1), "calendar")).toMatchObject({
    facts: { both: 0, alone: 0, nobody: 0, copies: 5 },
  });
});
