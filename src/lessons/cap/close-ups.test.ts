import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("CP mode gives up availability", () => {
  expect(figureOf(play(scenario, "3-same-script.txt", 2.8), "meeting")).toMatchObject({
    rows: [{ cards: [{ stamp: "error" }, {}, { stamp: "so far" }, { stamp: "violated" }] }],
  });
});

test("a client that gets an error has no meeting place", () => {
  const figure = figureOf(play(scenario, "10-try-again.txt", 3.55), "meeting");
  expect(figure).toHaveProperty("rows.0.cards.0", expect.objectContaining({ value: "?" }));
});

test("AP mode gives up consistency", () => {
  expect(figureOf(play(scenario, "3-same-script-ap.txt", 2.8), "meeting")).toMatchObject({
    rows: [{ cards: [{}, { stamp: "stale" }, { stamp: "violated" }, { stamp: "so far" }] }],
  });
});
