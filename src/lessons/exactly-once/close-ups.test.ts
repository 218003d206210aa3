/** Tests what the close-ups show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test("three different fates all sound like silence", () => {
  const silence = { title: "silence" };
  expect(figureAt("1-silence", 2, "transfers")).toMatchObject({
    rows: [
      { cards: [{ stamp: "lost" }, { stamp: "paid" }, { stamp: "on its way" }] },
      { cards: [silence, silence, silence] },
    ],
  });
});

test("a response that arrives after the client gives up isn't silence", () => {
  expect(figureAt("8-after-the-repair", 5.9, "transfers")).toMatchObject({
    rows: [{ cards: [{ stamp: "paid" }] }, { cards: [{ title: "“Done,” too late" }] }],
  });
});

test.each([
  ["4-toy-no-id", "looks new", "20"],
  ["4-a-number", "seen it", "10"],
])("in %s, the retry is stamped “%s”", (run, stamp, value) => {
  expect(figureAt(run, 2.3, "copies")).toMatchObject({
    rows: [{ cards: [{ stamp: "new" }, { stamp }, { value }] }],
  });
});

test("a crash splits separate writes, but not a transaction", () => {
  const [saved, lost] = [{ stamp: "saved" }, { stamp: "not saved" }];
  expect(figureAt("5-crash-in-between", 1.4, "writes")).toMatchObject({
    rows: [{ cards: [saved, saved, lost] }],
  });
  expect(figureAt("5-one-write", 1.3, "writes")).toMatchObject({ rows: [{ cards: [lost] }] });
});

test("sending once fails Alice, and retrying fails Bob", () => {
  expect(figureAt("3-ask-again", 2.62, "dilemma")).toMatchObject({
    rows: [
      { cards: [{ value: "× 0" }, { value: "× 1" }] },
      { cards: [{ value: "× 1" }, { value: "× 2" }] },
    ],
  });
});

test("a debit without its credit shows up as missing coins", () => {
  expect(figureAt("5-challenge", 1.28, "audit")).toMatchObject({
    rows: [{ cards: [{ value: "0" }, { value: "−10" }, { value: "0" }, { value: "10" }] }],
  });
});
