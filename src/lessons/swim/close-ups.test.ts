import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("everyone suspects the crashed player before anyone declares him failed", () => {
  expect(figureOf(play(scenario, "3-crash.txt", 6.1), "beliefs")).toMatchObject({
    rows: [{ cards: [{ state: "idle" }, { tokens: { length: 7 } }, { state: "idle" }] }],
  });
});

test("a refutation beats the older suspicion that arrives after it", () => {
  expect(figureOf(play(scenario, "4-number.txt", 5.97), "dispute")).toMatchObject({
    rows: [
      {
        cards: [
          { value: "#1", stamp: "newer" },
          { title: "n5 says", value: "#0", stamp: "old" },
        ],
      },
    ],
  });
});

test("a partition makes two hosts", () => {
  expect(figureOf(play(scenario, "6-halves.txt", 11.3), "games")).toMatchObject({
    rows: [{ cards: [{ value: "n1" }, { value: "n5" }] }],
  });
});

test("all eight players pay after the partition heals", () => {
  expect(figureOf(play(scenario, "6-halves.txt", 17.5), "games")).toMatchObject({
    rows: [{ cards: [{ value: "n1" }, { value: "$160" }] }],
  });
});

test("the detour leads through each of the three helpers", () => {
  const arrows = ["n3", "n5", "n8"].flatMap((helper) => [
    { from: "n1", to: helper, tone: "client" },
    { from: helper, to: "n2", tone: "client" },
  ]);
  expect(figureOf(play(scenario, "2-detour.txt", 2.3), "detour")).toMatchObject({
    arrows: expect.arrayContaining(arrows),
  });
});

test("six messages tell the six other running members about a suspicion", () => {
  expect(figureOf(play(scenario, "3-crash.txt", 6.1), "rumor")).toMatchObject({
    arrows: { length: 6 },
  });
});

test("the timeline says what a timeout costs", () => {
  expect(figureOf(play(scenario, "3-crash.txt", 12), "opinions")).toMatchObject({
    below: "The last player dropped n6 after 6.3 s.",
  });
  expect(figureOf(play(scenario, "5-too-long.txt", 12), "opinions")).toMatchObject({
    below: "n2 is dropped by mistake.",
  });
});

test("the detour also shows the pings that a crashed member never gets", () => {
  expect(figureOf(play(scenario, "3-crash.txt", 4.01), "detour")).toMatchObject({
    arrows: expect.arrayContaining([expect.objectContaining({ from: "n2", to: "n6" })]),
  });
});

test("a suspicion starts with one player and reaches all seven", () => {
  expect(figureOf(play(scenario, "3-crash.txt", 6.1), "informed")).toMatchObject({
    bars: [{ value: 1 }, {}, {}, { value: 7 }],
  });
});
