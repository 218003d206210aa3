/** Tests what the close-ups show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test("the lost update leaves one patient without dinner", () => {
  expect(figureAt("1-lost-update", 2.2, "ward")).toMatchObject({
    rows: [{ cards: [{ title: "7 patients" }] }, { cards: [{ title: "6 dinners" }] }],
  });
});

test("Bob aborts because his snapshot no longer matches", () => {
  const cards = [
    { stamp: "committed" },
    { value: "6" },
    { value: "5", link: { sign: "≠" }, stamp: "aborted" },
  ];
  expect(figureAt("5-first-committer", 1.65, "snapshots")).toMatchObject({ rows: [{ cards }] });
});

test("aborting Bob breaks the cycle", () => {
  expect(figureAt("8-pivot", 1.58, "precedence")).toMatchObject({
    graphs: [{ verdict: "a cycle" }],
  });
  expect(figureAt("8-pivot", 1.65, "precedence")).toMatchObject({
    graphs: [{ verdict: "no cycle", vertices: [{ open: false }, { open: true }] }],
  });
});

test("the first exercise opens on the patient count", () => {
  const { state, spec } = play(scenario, "1-quiet.txt", 1).world.node("db");
  expect(scenario.renderers["database"]!.view(state, spec)).toMatchObject({
    photos: [{ label: "5 patients" }],
    rows: [],
  });
});
