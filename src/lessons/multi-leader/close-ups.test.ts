import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("last write wins drops the earlier timestamp", () => {
  expect(figureOf(play(scenario, "3-lww.txt", 1.75), "versions")).toMatchObject({
    rows: [{ cards: [{ stamp: "dropped" }, { stamp: "kept" }] }],
  });
});

test("version vectors keep both concurrent writes", () => {
  expect(figureOf(play(scenario, "4-siblings.txt", 1.75), "versions")).toMatchObject({
    rows: [{ cards: [{ stamp: "kept" }, { stamp: "kept", link: { text: "concurrent" } }] }],
  });
});

test("the versions have a placeholder before the first write", () => {
  expect(figureOf(play(scenario, "4-siblings.txt", 0.5), "versions")).toMatchObject({
    rows: [{ cards: [{ state: "open" }] }],
  });
});

test("the conflict rate comes with the latest pair of concurrent writes", () => {
  expect(figureOf(play(scenario, "9-toy.txt", 10), "conflicts")).toMatchObject({
    title: "10 leaders, 1 s delay",
    rows: [{ cards: [{ title: expect.stringMatching(/^Trip \d+$/), fields: [{}, {}] }, {}] }],
  });
});
