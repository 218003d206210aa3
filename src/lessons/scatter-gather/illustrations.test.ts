/** Tests the facts behind the pictures at the lesson's decisive moments. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test.each([
  ["1-one-search", 1.4, "basic-library", "waits.1.scores", [98, 69, 57]],
  ["2-straggler", 1.4, "basic-library", "waits.1.scores", []],
  ["2-straggler", 1.4, "library", "leaves.1.isSlow", true],
  ["5-challenge", 0.9, "library", "leaves.0.roundTrip", 380_000],
  ["7-deadline", 3.3, "library", "waits.1.answered", null],
  ["8-counted-twice", 1.5, "library", "waits.2.isCountedTwice", true],
  ["4-one-leaf", 358.8, "tail", "percentiles.length", 100],
])("%s at %d s: the picture “%s” has the right %s", (run, time, id, path, value) => {
  expect(figureOf(play(scenario, `${run}.txt`, time), id)).toHaveProperty(`facts.${path}`, value);
});

const SEARCH = "set workload off; set slow 0%; at 1s client c1 search cats";

test.each([
  ["at 1.01s crash root", "waited", 5_000_000],
  ["at 1.15s cut c1-root", "isAnswered", false],
  ["at 3s crash root", "hits.length", 3],
])("with the fault “%s,” the client’s screen has the right %s", (fault, path, value) => {
  const figure = figureOf(play(scenario, `${SEARCH}; ${fault}`, 7), "library");
  expect(figure).toHaveProperty(`facts.${path}`, value);
});

test("different hits get different cats, and a hit that is counted twice gets the same one", () => {
  const partial = figureOf(play(scenario, `crash s1; crash s2; crash s3; ${SEARCH}`, 4), "library");
  expect(partial).toHaveProperty("facts.hits.0", { shard: 3, score: 91, emblem: "black-cat" });
  expect(partial).toHaveProperty("facts.hits.2.score", 66);
  expect(partial).not.toHaveProperty("facts.hits.2.emblem", "black-cat");
  expect(figureOf(play(scenario, "8-counted-twice.txt", 1.5), "library")).toMatchObject({
    facts: { hits: [{ emblem: "black-cat" }, { emblem: "black-cat" }, {}] },
  });
});

test.each([
  ["2-straggler", 1],
  ["5-hedge", 2],
])("the formula for %s counts %d copies", (run, copies) => {
  expect(figureOf(play(scenario, `${run}.txt`, 1), "chances")).toHaveProperty("facts", {
    risk: 0.01,
    copies,
  });
});
