/** Remembers what the learner has tried in each toy during this visit, and which of its outcomes are goals. */
import { createStore } from "zustand/vanilla";
import type { Beat, ToyOutcome } from "../../lessons/catalog/lesson-scenes.ts";
import type { ToyEnding } from "./lesson-session.ts";
import type { WorkerLike } from "./port.ts";
import { withScratchRun } from "./scratch-run.ts";
import { findOutcome, measureToy } from "./toy-outcome.ts";

export interface Trial {
  /** The value of each slider, as written in a script. */
  readonly values: readonly string[];
  /** The index of the outcome, or -1 if none matched. */
  readonly outcome: number;
}

/** Each toy's trials by its {@link toyKey}, with the latest one last. */
export const toyTrials = createStore<ReadonlyMap<string, readonly Trial[]>>(() => new Map());

/** Identifies a toy in both of a lesson's tracks. */
export const toyKey = (lesson: string | null, scene: number): string => `${lesson} ${scene}`;

/** Returns the latest trial that met the goal of the outcome with this index. */
export function trialMeeting(outcome: number, trials: readonly Trial[]): Trial | undefined {
  return trials.findLast((trial) => trial.outcome === outcome);
}

/** Returns the values with which a toy's runs ended, and the outcome that they produced. */
export function trialOf({ sliders = [], outcomes = [] }: Beat, ending: ToyEnding): Trial {
  const { figure, top, bottom } = ending;
  const values = sliders.map(
    ({ parameter, runs }) => (runs === "bottom" ? bottom! : top).settings.parameters[parameter]!,
  );
  return { values, outcome: findOutcome(outcomes, measureToy(figure, top, bottom)) };
}

/**
 * Returns the trial that a toy opens with. It plays out of sight, because the goals must be listed before the run on
 * the screen ends. `figure` is the ID of the figure on the stage, if there is one.
 */
export function openingTrial(
  lab: { makeWorker(): WorkerLike },
  beat: Beat,
  figure: string | null,
): Promise<Trial> {
  const { script, beside } = beat.run!;
  const { to } = beat.moves[0] as { to: { at: number } };
  return withScratchRun(lab, async (play) => {
    const top = (await play(script, to.at)).run;
    const bottom = beside && (await play(beside.script, to.at)).run;
    return trialOf(beat, { figure, top, bottom });
  });
}

/** Returns the indexes of the outcomes that are goals. The outcome that a toy opens with isn't an achievement. */
export function goalsOf(outcomes: readonly ToyOutcome[], opening: Trial): number[] {
  return [...outcomes.keys()].filter((i) => i !== opening.outcome);
}

/** Records a trial of a toy. `scene` is its 0-based index in the lesson whose ID is `lesson`. */
export function recordTrial(lesson: string, scene: number, trial: Trial): void {
  const earlier = toyTrials.getState().get(toyKey(lesson, scene)) ?? [];
  const trials = [...earlier.filter(({ values }) => values.join() !== trial.values.join()), trial];
  toyTrials.setState((all) => new Map(all).set(toyKey(lesson, scene), trials), true);
}
