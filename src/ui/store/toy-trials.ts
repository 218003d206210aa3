/** Remembers what the learner has tried in each toy during this visit, and awards the star for finding every outcome. */
import { createStore } from "zustand/vanilla";
import type { Beat } from "../../lessons/catalog/lesson-scenes.ts";
import type { ToyEnding } from "./lesson-session.ts";
import { progress } from "./progress.ts";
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

/** Records a trial of a toy. `scene` is its 0-based index in the lesson whose ID is `lesson`. */
export function recordTrial(lesson: string, scene: number, { outcomes }: Beat, trial: Trial): void {
  if (!outcomes) return;
  const earlier = toyTrials.getState().get(toyKey(lesson, scene)) ?? [];
  const trials = [...earlier.filter(({ values }) => values.join() !== trial.values.join()), trial];
  toyTrials.setState((all) => new Map(all).set(toyKey(lesson, scene), trials), true);
  if (outcomes.every((_, i) => trialMeeting(i, trials)))
    progress.done({ lesson, what: "experiment", id: String(scene + 1) });
}
