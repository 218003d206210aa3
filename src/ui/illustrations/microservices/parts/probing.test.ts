import { expect, test } from "vitest";
import { CUSTOMERS, OUTAGES, play, type Move } from "./probing.ts";

/** Calls for every nth customer, and returns how the game ends. */
function endingOf(every: number, outage: number) {
  const moves: Move[] = [];
  while (moves.length < CUSTOMERS && play(moves, outage).ending === null)
    moves.push((moves.length + 1) % every === 0 ? "call" : "skip");
  return play(moves, outage).ending;
}

test.each(OUTAGES)("only occasional test calls beat an outage of %d customers", (outage) => {
  expect(endingOf(1, outage)).toBe("too-eager");
  expect(endingOf(2, outage)).toBe("found");
  expect(endingOf(3, outage)).toBe("found");
  expect(endingOf(Infinity, outage)).toBe("too-shy");
});

test("each customer’s result depends on the move and on the outage", () => {
  expect(play(["call", "skip", "skip", "call"], 2)).toEqual({
    results: ["timed-out", "skipped", "missed", "served"],
    timeouts: 1,
    ending: "found",
  });
});
