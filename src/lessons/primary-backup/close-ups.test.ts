import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("the wedding photo is lost once its only copy is erased", () => {
  expect(figureOf(play(scenario, "2-done-and-lost.txt", 4.6), "uploads")).toMatchObject({
    rows: [{ cards: [{ stamp: "3 copies" }, { stamp: "lost" }] }],
  });
});

test("the plug is out before a backup is promoted", () => {
  expect(figureOf(play(scenario, "4-failover.txt", 3.03), "plug")).toMatchObject({
    rows: [{ cards: [{ value: "off" }, { value: "?" }] }],
  });
});
