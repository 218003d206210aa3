/** Tests what the pictures show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const factsAt = (run: string, seconds: number, id: string) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration).facts;

test("a partition commits the hall and aborts its peers", () => {
  const lost = { state: "aborted", isMissing: true };
  expect(factsAt("6-split", 3.1, "states")).toMatchObject({
    shops: [{ state: "committed" }, lost, lost],
  });
});

test.each([
  ["3-no-pre-commit", "0 committable"],
  ["4-one-pre-commit", "1 committable"],
])("in %s, the backup counts %s", (run, verdict) => {
  expect(factsAt(run, 3.5, "street")).toMatchObject({ tally: { owner: "p1", verdict } });
});

test.each([
  [1.7, "tm", "1 of 3: too few"],
  [3.6, "p2", "2 of 3 replied"],
])("with quorums, at %s s, %s has %s", (seconds, owner, verdict) => {
  expect(factsAt("7-quorums", seconds, "street")).toMatchObject({ tally: { owner, verdict } });
});
