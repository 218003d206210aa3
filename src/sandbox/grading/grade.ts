/** Grades a design against a challenge. */
import { SECOND, type Micros } from "#sdk";
import { formatScript } from "../../sim/script-text.ts";
import { endOf, goalsOf, type Challenge } from "../content/challenges/challenge.ts";
import type { GradedRun } from "../content/challenges/grades.ts";
import { closingEvents, impose, problemWith } from "../content/challenges/rules.ts";
import type { Design } from "../design/design.ts";
import { designScript } from "../design/text.ts";
import { inject } from "./faults.ts";
import { Trial } from "./trial.ts";

/** How much of a run is played between two reports of progress. */
const SLICE = SECOND / 2;

/**
 * Runs a design from time zero with a challenge's fixed settings, load, and faults.
 *
 * @param onProgress - Receives the fraction of the run that has been played.
 * @throws Error with the sentence from `problemWith` if the design can't be tested.
 */
export function gradeRun(
  challenge: Challenge,
  given: Design,
  seed: number,
  onProgress?: (fraction: number) => void,
): GradedRun {
  const problem = problemWith(challenge, given);
  if (problem !== null) throw new Error(problem);
  const { design } = impose(challenge, given);
  const trial = new Trial(designScript(design, seed), goalsOf(challenge));
  const end = endOf(challenge);
  const playTo = (time: Micros): void => {
    while (trial.world.time < time) {
      trial.playTo(Math.min(time, trial.world.time + SLICE));
      onProgress?.(trial.world.time / end);
    }
  };
  for (const event of [...challenge.events, ...closingEvents(challenge, design)]) {
    playTo(Math.round(event.at * SECOND));
    inject(trial, event);
  }
  playTo(end);
  return { seed, script: formatScript({ ...trial.script, until: end }), results: trial.results() };
}
