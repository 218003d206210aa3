import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("three fans miss the show when the rumor dies", () => {
  expect(figureOf(play(scenario, "4-enough.txt", 4.85), "states")).toMatchObject({
    below: "3 fans miss the show.",
  });
});

test("no one is counted out while anti-entropy can still reach them", () => {
  expect(figureOf(play(scenario, "5-cut-off.txt", 7.05), "cities")).toMatchObject({ below: "" });
});

test("the later update is marked, and its meter counts the fans who have it", () => {
  expect(figureOf(play(scenario, "7-two-updates.txt", 3.95), "announcements")).toMatchObject({
    rows: [
      { cards: [{ value: "1.0 s" }, { value: "2.9 s", stamp: "latest", meter: { value: 4 } }] },
    ],
  });
});

test("the cost cards keep counting rounds after the news reaches Quinn in round 8", () => {
  expect(figureOf(play(scenario, "1-one-tells-one.txt", 5.8), "spread")).toMatchObject({
    rows: [{ cards: [{ value: "20 of 20" }, { value: "9" }, {}] }],
  });
});

test("Oslo leads while Rome is new", () => {
  expect(figureOf(play(scenario, "7-two-updates.txt", 3.95), "cities")).toMatchObject({
    rows: [
      {
        cards: [
          { title: "Oslo", value: "12" },
          { title: "Rome", value: "4" },
        ],
      },
    ],
    below: "No news yet: 4",
  });
});

test("three of the fourth round's eight messages are wasted", () => {
  const figure = figureOf(play(scenario, "1-one-tells-one.txt", 3.45), "round");
  const tones = figure?.type === "arrows" ? figure.arrows.map(({ tone }) => tone) : [];
  expect([tones.length, tones.filter((tone) => tone === "plain").length]).toEqual([8, 3]);
});

test("Cleo's lost message is a red arrow", () => {
  expect(figureOf(play(scenario, "6-nobody-is-needed.txt", 2.3), "round")).toMatchObject({
    arrows: [{ from: "n3", to: "n15", tone: "traitor" }],
  });
});

test("in the first round of pull, no arrow points to Ava", () => {
  const figure = figureOf(play(scenario, "3-ask.txt", 1.9), "round");
  const targets = figure?.type === "arrows" ? figure.arrows.map(({ to }) => to) : [];
  expect(targets.length).toBeGreaterThanOrEqual(19);
  expect(targets).not.toContain("n1");
});
