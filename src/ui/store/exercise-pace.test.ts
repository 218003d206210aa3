import { expect, test } from "vitest";
import { paceAt } from "./exercise-pace.ts";

/** Returns the paces at some times, in simulated seconds, for a task whose solution acts at 1 s. */
const pacesAt = (pace: number | null, seconds: number[], awaitsVerdict: boolean, intervened = 0) =>
  seconds.map((at) => paceAt({ pace, acts: 1e6 }, { time: at * 1e6, intervened, awaitsVerdict }));

test("the default pace is slow until a second after the last move", () => {
  expect(pacesAt(null, [0, 1.9, 2, 60], false)).toEqual([0.25, 0.25, 1, 1]);
  expect(pacesAt(null, [3.9, 4], false, 3e6)).toEqual([0.25, 1]);
});

test("a long wait for the verdict speeds up, counting from the last move", () => {
  expect(pacesAt(0.5, [3.4, 3.5, 5.5, 60], true)).toEqual([0.5, 1, 2, 2]);
  expect(pacesAt(null, [2.9, 3, 7], true)).toEqual([1, 2, 4]);
  expect(pacesAt(0.5, [5.5], true, 5e6)).toEqual([0.5]);
});

test("a learner who still has a move to make is never hurried", () => {
  expect(pacesAt(0.5, [60], false)).toEqual([0.5]);
  expect(pacesAt(0.001, [60], true)).toEqual([0.001]);
});
