import { expect, test } from "vitest";
import { describeScore, tallyStars } from "./score-text.ts";

const EARNED = { earned: true, isOptional: false };
const MISSED = { earned: false, isOptional: false };
const SKIPPED = { earned: false, isOptional: true };

test("skipping the optional scenes doesn't spoil a perfect score", () => {
  expect(describeScore([EARNED, EARNED, SKIPPED, SKIPPED])).toEqual({
    headline: "You earned every star in the required scenes!",
    note: "Optional scenes have 2 bonus stars left.",
  });
});

test("a missed star in a required scene shows in the count", () => {
  expect(describeScore([EARNED, MISSED, SKIPPED])).toEqual({
    headline: "You earned 1 of 3 stars.",
    note: "An optional scene has 1 bonus star left.",
  });
  expect(describeScore([EARNED, MISSED]).note).toBeNull();
});

test("a score of none or all needs no note", () => {
  expect(describeScore([MISSED, SKIPPED]).note).toBeNull();
  expect(describeScore([EARNED, { ...SKIPPED, earned: true }])).toEqual({
    headline: "You earned every star!",
    note: null,
  });
});

test("a medal leads the headline, with or without stars", () => {
  expect(describeScore([EARNED, MISSED], "gold").headline).toBe(
    "You earned the gold medal and 1 of 2 stars!",
  );
  expect(describeScore([MISSED], "silver").headline).toBe(
    "You earned the silver medal! Ready to earn some stars?",
  );
});

test("a kind of star that the learner has none of is offered instead of scored", () => {
  expect(
    tallyStars([
      { what: "prediction", earned: false },
      { what: "turn", earned: true },
      { what: "turn", earned: false },
    ]),
  ).toEqual([
    { label: "Questions", count: "1 star to earn", hasStars: false },
    { label: "Exercises solved", count: "1 of 2", hasStars: true },
  ]);
});
