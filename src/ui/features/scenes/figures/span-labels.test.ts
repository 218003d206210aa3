import { expect, test } from "vitest";
import { placeLabels } from "./span-labels.ts";

test("labels go inside or beside their spans, or are omitted, but never overlap", () => {
  const spans = [
    { text: "follower", from: 0, to: 0.4 },
    { text: "candidate", from: 0.4, to: 0.42 },
    { text: "leader", from: 0.42, to: 0.45 },
  ];
  expect(placeLabels(spans, 40)).toEqual(["inside", "none", "after"]);
  const apart = [
    { text: "asks", from: 0.5, to: 0.52 },
    { text: "answers", from: 0.95, to: 1 },
  ];
  expect(placeLabels(apart, 40)).toEqual(["after", "before"]);
  // Two labels compete for the same gap.
  expect(
    placeLabels([apart[0]!, { text: "answers", from: 0.75, to: 0.77 }, apart[1]!], 40),
  ).toEqual(["after", "none", "none"]);
});
