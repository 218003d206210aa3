import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figure = (id: string, run: string, seconds: number) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test("the army wins together, and two orders split it", () => {
  expect(figure("siege", "1-two-orders", 3)).toMatchObject({ facts: { outcome: "victory" } });
  expect(figure("siege", "1-two-orders", 7)).toMatchObject({ facts: { outcome: "split" } });
});

test("Adam rejects the order that Beth forged", () => {
  expect(figure("siege", "6-signed-orders", 2.9)).toMatchObject({
    facts: { lieutenants: [{ votes: [{ plan: "attack" }, { isForged: true }] }, {}] },
  });
});

test("Adam accepts no order in the last round, because Carl’s has too few seals", () => {
  const accepted = [{ signers: ["g0"] }, { signers: ["g0", "g2"] }, null];
  expect(figure("scrolls", "6-late-order", 3.8)).toMatchObject({
    facts: { accepted, outcome: "victory" },
  });
});

test("Adam counts “retreat” only for the two traitors", () => {
  const results = ["attack", "attack", "attack", "retreat", "retreat"];
  expect(figure("tree", "5-you-are-adam", 4)).toMatchObject({
    facts: { branches: results.map((result) => ({ result })) },
  });
});

test("a paused general’s old decision doesn’t split the army", () => {
  for (const id of ["g0", "g3"]) {
    const run = play(scenario, `set order attack; at 4s pause ${id}; at 4s set order retreat`, 8);
    expect(figureOf(run, "siege")).toMatchObject({ facts: { outcome: "safe" } });
  }
});

test("every loyal lieutenant ends up with the same notes on Fay", () => {
  const votes = ["attack", "retreat", "attack", "retreat", "attack"].map((plan) => ({ plan }));
  expect(figure("retold", "5-seven", 3.5)).toMatchObject({
    facts: { lieutenants: [...Array.from({ length: 5 }, () => ({ votes })), { votes: [] }] },
  });
});

test("OM(2) sends 6, 30, and 120 messages", () => {
  expect(figure("cost", "5-seven", 4)).toMatchObject({ facts: { rounds: [6, 30, 120] } });
});
