import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("CP mode gives up availability", () => {
  expect(figureOf(play(scenario, "3-same-script.txt", 2.8), "meeting")).toMatchObject({
    rows: [{ cards: [{ stamp: "error" }, {}, { stamp: "so far" }, { stamp: "violated" }] }],
  });
});

test("a client that gets an error has no meeting place", () => {
  const figure = figureOf(play(scenario, "10-a-linearizable-read.txt", 3.5), "meeting");
  expect(figure).toHaveProperty("rows.0.cards.0", expect.objectContaining({ value: "?" }));
});

test("AP mode gives up consistency", () => {
  expect(figureOf(play(scenario, "3-same-script-ap.txt", 2.8), "meeting")).toMatchObject({
    rows: [{ cards: [{}, { stamp: "stale" }, { stamp: "violated" }, { stamp: "so far" }] }],
  });
});

test("only Bob's side has a majority", () => {
  expect(figureOf(play(scenario, "3-same-script.txt", 2.8), "majority")).toMatchObject({
    rows: [{ cards: [{ stamp: "too few" }, { stamp: "majority" }] }],
  });
});

test("a request that never reaches a replica doesn't inherit the last one's majority", () => {
  const script =
    "set workload off; at 100ms client c1 write x Zoo; at 1s cut c1-n1; at 1.1s client c1 write x Park";
  expect(figureOf(play(scenario, script, 1.5), "majority")).toMatchObject({
    rows: [{ cards: [{ value: "0 of 5" }, {}] }],
  });
});

test("Park is erased after the partition heals", () => {
  expect(figureOf(play(scenario, "6-after-the-heal.txt", 3), "rivals")).toMatchObject({
    rows: [{ cards: [{ value: "Park", stamp: "erased" }, { value: "Lake" }] }],
  });
});
