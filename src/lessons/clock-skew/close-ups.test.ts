import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("the older write wins with a fast wall clock", () => {
  expect(figureOf(play(scenario, "1-one-fast-clock.txt", 2), "duel")).toMatchObject({
    below: "The older write wins!",
  });
});

test("the newer write wins with hybrid clocks", () => {
  expect(figureOf(play(scenario, "3-go-on-from-there.txt", 2), "duel")).toMatchObject({
    below: "The newer write wins.",
  });
});

test("the wall clock takes over once it passes the remembered time", () => {
  expect(figureOf(play(scenario, "4-catching-up.txt", 6.25), "times")).toMatchObject({
    rows: [{ cards: [{ stamp: "latest" }, { state: "idle" }, { state: "idle" }] }],
  });
});

test("the readout shows the fast clock jumping back", () => {
  const clockAt = (seconds: number) =>
    figureOf(play(scenario, "2-set-right.txt", seconds), "stored");
  expect(clockAt(1.4)).toMatchObject({
    rows: [{ cards: [{ value: "4.4 s", stamp: "3.0 s fast" }, { value: "4.1 s" }] }],
  });
  expect(clockAt(1.6)).toMatchObject({
    rows: [{ cards: [{ value: "1.6 s", stamp: "right" }, { value: "4.1 s" }] }],
  });
});

test("the memory runs ahead of an accurate clock", () => {
  expect(figureOf(play(scenario, "3-go-on-from-there.txt", 1.25), "memory")).toMatchObject({
    rows: [
      {
        cards: [
          { value: "1.2 s", stamp: "right" },
          { tokens: [{ text: "4.1 s #3" }] },
          {
            fields: [
              { label: "from n1", text: "#2" },
              { label: "to n1", text: "#3" },
            ],
          },
        ],
      },
    ],
  });
});
