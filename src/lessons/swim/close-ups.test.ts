import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a partition makes two hosts", () => {
  expect(figureOf(play(scenario, "6-halves.txt", 11.3), "hosts")).toMatchObject({
    facts: { hops: ["n1", "n1", "n1", "n1", "n5", "n5", "n5", "n5"].map((to) => ({ to })) },
  });
});

test("all eight players pay after the partition heals", () => {
  expect(figureOf(play(scenario, "6-halves.txt", 17.5), "hosts")).toMatchObject({
    facts: { players: Array.from({ length: 8 }, () => ({ rejoins: 1 })) },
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
