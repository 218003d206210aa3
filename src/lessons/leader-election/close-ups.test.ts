import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("the bully’s worst case adds up to 29 messages", () => {
  expect(figureOf(play(scenario, "2-the-weakest.txt", 2.9), "sent")).toMatchObject({
    below: "15 + 10 OK + 4 “leads” = 29",
  });
});

test("descending IDs travel one to six hops", () => {
  expect(figureOf(play(scenario, "5-worst-order.txt", 2), "sent")).toMatchObject({
    bars: [1, 2, 3, 4, 5, 6].map((value) => ({ value })),
  });
});

test("a higher node throws out a lower ID", () => {
  expect(figureOf(play(scenario, "4-round-the-ring.txt", 1.15), "compare")).toMatchObject({
    rows: [{ cards: [{ value: "n2", stamp: "discarded" }, { value: "n5" }] }],
  });
});

test("two leaders pay twice", () => {
  expect(figureOf(play(scenario, "8-two-groups.txt", 2.6), "rent")).toMatchObject({
    rows: [{ cards: [{}, { value: "$1,800" }] }],
  });
});

test("neither half of the network has a majority", () => {
  expect(figureOf(play(scenario, "8-two-groups.txt", 2.6), "support")).toMatchObject({
    rows: [
      {
        cards: [
          { title: "n3", stamp: "no crown" },
          { title: "n6", stamp: "no crown" },
        ],
      },
    ],
  });
});
