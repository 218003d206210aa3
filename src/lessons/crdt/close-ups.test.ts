import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a duplicate state changes nothing", () => {
  expect(figureOf(play(scenario, "3-any-order.txt", 1.57), "a-into-c")).toMatchObject({
    rows: [{ cards: [{ value: "3" }, { value: "2" }, { value: "3" }] }],
  });
});

test("two valid sales merge to a negative stock", () => {
  expect(figureOf(play(scenario, "7-below-zero.txt", 4.13), "b-into-a")).toMatchObject({
    rows: [{ cards: [{ value: "0" }, { value: "0" }, { value: "−1" }] }],
  });
});
