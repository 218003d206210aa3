/** Tests the facts of the pictures at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test("three different fates all leave the phone waiting", () => {
  const customers = [
    { request: { fate: "lost" } },
    { result: "paid", response: { fate: "lost" } },
    { request: { fate: "flying" } },
  ].map((attempt) => ({ screen: "waiting", attempts: [attempt] }));
  expect(figureAt("1-silence", 2, "everyone")).toMatchObject({ facts: { customers } });
});

test.each([
  ["4-toy-no-id", "twice"],
  ["4-a-number", "seen"],
])("in %s, the retry's result is “%s”", (run, result) => {
  expect(figureAt(run, 2.3, "bob-pays")).toMatchObject({
    facts: { customers: [{ attempts: [{ result: "paid" }, { result }] }] },
  });
});

test.each([
  ["5-crash-in-between", 1.4, ["saved", "saved", "lost"]],
  ["5-one-write", 1.3, ["lost", "lost", "lost"]],
])("in %s, the crash at %d s leaves %j", (run, seconds, states) => {
  expect(figureAt(run, seconds, "writes")).toMatchObject({
    facts: { bank: { changes: states.map((state) => ({ state })) } },
  });
});

test.each([
  ["8-app-counts-taps", true],
  ["8-you-are-the-app", false],
])("in %s, whether payment #2 is one too many is %s", (run, isOverpaid) => {
  expect(figureAt(run, 3.9, "bob-pays")).toMatchObject({ facts: { customers: [{ isOverpaid }] } });
});

test("sending once fails Alice, and retrying fails Bob", () => {
  expect(figureAt("3-ask-again", 2.62, "dilemma")).toMatchObject({
    facts: { once: [{ charges: 0 }, { charges: 1 }], retried: [{ charges: 1 }, { charges: 2 }] },
  });
});
