import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("one vote of three isn't enough", () => {
  expect(figureOf(play(scenario, "6-a-witness.txt", 2.89), "ballots")).toMatchObject({
    rows: [{ cards: [{}, { stamp: "yes" }, { stamp: "no" }, { stamp: "needs 2" }] }],
  });
});

test("the disk rejects the late write", () => {
  expect(figureOf(play(scenario, "7-a-late-write.txt", 4.6), "checkpoint")).toMatchObject({
    rows: [{ cards: [{ stamp: "rejected" }, {}, { stamp: "stored" }] }],
  });
});

test("without tokens, the late write overwrites Bob's", () => {
  expect(figureOf(play(scenario, "7-no-fencing.txt", 4.6), "checkpoint")).toMatchObject({
    rows: [{ cards: [{ stamp: "overwrote" }, {}, { stamp: "erased" }] }],
  });
});

test("a crash of the primary starts an outage, which ends when a standby takes over", () => {
  expect(figureOf(play(scenario, "8-toy-crash.txt", 9), "reigns")).toMatchObject({
    lines: [
      { spans: [{ to: 1_500_000 }] },
      { spans: [] },
      { spans: [{ to: null }] },
      { spans: [{ from: 1_500_000, to: expect.any(Number) }] },
      { spans: [] },
    ],
  });
});

test("replacing a primary that is only cut off shows up as a split brain", () => {
  expect(figureOf(play(scenario, "8-toy-blip.txt", 9), "reigns")).toHaveProperty(
    "lines.4.spans.0.text",
    "split brain",
  );
});
