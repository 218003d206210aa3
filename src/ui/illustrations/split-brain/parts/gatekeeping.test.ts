import { expect, test } from "vitest";
import { gateAfter } from "./gatekeeping.ts";

const RIGHT = [true, true, false, true, true, false];

test("rejecting only older epochs keeps every photo", () => {
  expect(gateAfter(RIGHT)).toMatchObject({
    blocks: ["Puppy", "Beach", "Wedding", "Cake"].map((photo) => ({ photo })),
    highest: 3,
    erased: null,
    refused: null,
  });
});

test.each([...RIGHT.entries()])("the wrong answer to write %d hurts someone", (i, right) => {
  const { erased, refused } = gateAfter([...RIGHT.slice(0, i), !right]);
  expect(right ? refused : erased).not.toBeNull();
});
