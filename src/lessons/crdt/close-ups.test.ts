import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a duplicate state changes nothing", () => {
  expect(figureOf(play(scenario, "3-any-order.txt", 1.57), "a-into-c")).toMatchObject({
    rows: [{ cards: [{ value: "3" }, { value: "2" }, { value: "3" }] }],
  });
});

test("concurrent letters keep their IDs in the merged word", () => {
  const tokens = ["c n1:1", "h n2:4", "a n1:2", "t n1:3", "s n1:4"].map((text) => ({ text }));
  expect(figureOf(play(scenario, "6-concurrent-edits.txt", 3.88), "b-into-a")).toMatchObject({
    rows: [{ cards: [{ title: "n1 before" }, { value: "chat" }, { value: "chats", tokens }] }],
  });
});

test("two valid sales merge to a negative stock", () => {
  expect(figureOf(play(scenario, "7-below-zero.txt", 4.13), "b-into-a")).toMatchObject({
    rows: [{ cards: [{ value: "0" }, { value: "0" }, { value: "−1" }] }],
  });
});
