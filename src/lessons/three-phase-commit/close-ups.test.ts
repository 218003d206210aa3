/** Tests what the close-ups show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figureAt = (run: string, seconds: number, id: string) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test("a partition sends the hall to “commit” and its peers to “abort”", () => {
  const [hall, cake, band] = ["classical-building", "birthday-cake", "drum"].map((emblem) => ({
    emblem,
  }));
  expect(figureAt("6-split", 3.1, "states")).toMatchObject({
    rows: [
      { cards: [{ tokens: [cake, band] }, { tokens: [] }, { tokens: [] }, { tokens: [hall] }] },
    ],
    severity: "bad",
  });
});

test.each([
  ["3-no-pre-commit", "No one is committable", "abort"],
  ["4-one-pre-commit", "One committable is enough", "commit"],
])("in %s, the backup finds that “%s”", (run, title, value) => {
  expect(figureAt(run, 3.5, "rule")).toMatchObject({
    title,
    rows: [{ cards: [{ title: "p1 asks" }, { value }] }],
  });
});

test("only the bakery hears from a majority", () => {
  expect(figureAt("7-quorums", 3.6, "majority")).toMatchObject({
    rows: [{ cards: [{ stamp: "1 of 3: too few" }, { title: "p2", stamp: "2 of 3: enough" }] }],
  });
});

test("in two-phase commit, the survivors are one step from both decisions", () => {
  expect(figureAt("1-committed", 1.5, "states")).toMatchObject({
    rows: [
      {
        cards: [
          { title: "abort" },
          { title: "prepared", tokens: [{}, {}] },
          { tokens: [{ state: "gone" }] },
        ],
      },
    ],
  });
});

test.each([
  ["6-split", "crying-face"],
  ["7-quorums", "neutral-face"],
])("the party in %s leaves Alice with a %s", (run, emblem) => {
  expect(figureAt(run, 4.5, "party")).toMatchObject({
    rows: [{ cards: [{}, {}, {}, { emblem }] }],
  });
});
