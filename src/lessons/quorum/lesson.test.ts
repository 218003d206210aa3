import { expect } from "vitest";
import { SECOND, type Settings } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const FAULT_DURATION = 4 * SECOND;

/** The settings that the seeds cycle through, with both overlapping and partial quorums. */
const QUORUMS: readonly Settings["parameters"][] = [
  { n: "3", r: "2", w: "2" },
  { n: "3", r: "1", w: "1" },
  { n: "5", r: "3", w: "3" },
  { n: "3", r: "1", w: "2", asks: "few" },
  { n: "3", r: "2", w: "2", asks: "few" },
  { n: "2", r: "1", w: "1" },
  { n: "3", r: "1", w: "3" },
  { n: "1", r: "1", w: "1" },
];

testLesson(scenario, {
  lasts: FAULT_DURATION,
  quietFrom: FAULT_DURATION,
  settings: (seed) => QUORUMS[seed % QUORUMS.length]!,
  recovered(run, seed) {
    const waiting = run.world.nodes.filter(({ calls }) => calls.length > 0);
    expect(
      waiting.map(({ spec }) => spec.id),
      `seed ${seed}: still asking`,
    ).toEqual([]);
  },
});
