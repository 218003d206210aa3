/** Measures the numbers of duels that the lesson and its reference quote. */
import { expect, test } from "vitest";
import { learnedValues } from "../../protocols/paxos/selectors.ts";
import { play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

/** Returns how many of the seeds from 1 to 200 have no learned value after `seconds`. */
function undecided(seconds: number, ...settings: readonly string[]): number {
  const seeds = Array.from({ length: 200 }, (_, i) => `seed ${i + 1}`);
  return seeds.filter(
    (seed) =>
      learnedValues(play(scenario, [seed, ...settings].join("; "), seconds).world).length === 0,
  ).length;
}

test("without backoff, 129 of 200 runs are undecided after 11 s, and 5 with fast disks", () => {
  expect(undecided(11, "rule backoff off")).toBe(129);
  expect(undecided(11, "rule backoff off", "set disks fast")).toBe(5);
});

test("with backoff, every run decides within 5 s", () => {
  expect(undecided(5)).toBe(0);
});
