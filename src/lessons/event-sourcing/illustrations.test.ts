/** Tests the facts of the picture at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test("the second append expects v3 and finds v4", () => {
  const tellers = [
    { check: { isAppended: true } },
    { phase: "refused", check: { expected: 3, found: 4, isAppended: false } },
  ];
  expect(figureAt("3-both-withdraw", 1.9, "race")).toMatchObject({ facts: { tellers } });
});

test("a dual write leaves a gap in the queue", () => {
  const letters = [{}, {}, {}, { version: 4, state: "missing" }, { version: 5 }];
  expect(figureAt("4-save-first", 4.6, "publishing")).toMatchObject({
    facts: { pipeline: { letters, balance: 100, verdict: "wrong" } },
  });
});

test("a lost acknowledgment puts two copies in the queue", () => {
  const letters = [{}, {}, {}, { version: 4 }, { version: 4, state: "repeat" }];
  expect(figureAt("5-outbox", 2.15, "outbox")).toMatchObject({ facts: { pipeline: { letters } } });
});
