import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("an uncommitted answer sends Bob to a gate without a plane", () => {
  expect(figureOf(play(scenario, "2-anywhere.txt", 1.8), "gates")).toMatchObject({
    rows: [{ cards: [{ stamp: "no plane!" }, { value: "12", stamp: "there it is" }] }],
  });
});

test("a dirty read returns the version that the tail names", () => {
  expect(figureOf(play(scenario, "7-dirty.txt", 1.7), "lookup")).toMatchObject({
    rows: [{ cards: [{ stamp: "dirty" }, { value: "version 1" }, { value: "12" }] }],
  });
});

test("the lease ends while the master is still waiting", () => {
  expect(figureOf(play(scenario, "5-cut-off.txt", 3.6), "countdowns")).toMatchObject({
    rows: [{ cards: [{ stamp: "stops answering" }, { stamp: "still waiting" }] }],
  });
});

test("no arrow of the chain crosses a partition", () => {
  expect(figureOf(play(scenario, "5-cut-off.txt", 1.6), "chain")).toMatchObject({
    arrows: [{ from: "n1", to: "n2" }],
  });
});

test("a write stays in a Sent list until the ack comes back", () => {
  expect(figureOf(play(scenario, "1-write.txt", 1.42), "departures")).toMatchObject({
    rows: [
      {
        cards: [
          { value: "43", stamp: "in Sent list" },
          { stamp: "committed" },
          { stamp: "committed" },
        ],
      },
    ],
  });
});

test("the head of ten sends one copy, and a write takes 11 delays", () => {
  expect(figureOf(play(scenario, "6-ten.txt", 2.5), "trade-off")).toMatchObject({
    rows: [
      { cards: [{ value: "9" }, { value: "4" }] },
      { cards: [{ value: "1" }, { value: "11" }] },
    ],
  });
});
