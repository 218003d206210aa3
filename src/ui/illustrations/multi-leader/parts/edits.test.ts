import { expect, test } from "vitest";
import { afterBob, explainShift, ROUNDS } from "./edits.ts";

test("East's list has Bob's edit", () => {
  expect(ROUNDS.map(afterBob)).toEqual([
    ["jam", "nuts", "tea"],
    ["nuts", "jam", "tea"],
    ["jam", "nuts"],
  ]);
});

test("Alice's edit moves down, stays, and then moves up", () => {
  expect(ROUNDS.map((round) => explainShift(round).replaceAll("\n", " "))).toEqual([
    "1 line added above, so 1 becomes 2",
    "No change above, so 1 stays 1",
    "1 line gone above, so 3 becomes 2",
  ]);
});
