import { plural } from "../../../sim/text/plural.ts";
import { doneIn, type Achievement, type Done } from "../../store/progress.ts";

/** The user's progress in one lesson. */
export interface Mark {
  readonly type: "new" | "begun" | "done";
  /** A text label, also used for screen readers. */
  readonly label: string;
}

/**
 * Returns the user's progress in a lesson. It's "begun" once opened, and "done" once the user has seen every required scene or
 * solved a challenge.
 */
export function progressMark(list: readonly Done[], lesson: string): Mark {
  const done = doneIn(list, lesson);
  const count = (what: Achievement): number =>
    done.filter((candidate) => candidate.what === what).length;
  const scenes = count("scene");
  const exercises = count("turn");
  const finished = count("lesson") > 0;
  const medal = doneIn(list, lesson, "medal")[0]?.stars;
  const parts = [
    ...(finished ? ["finished"] : scenes > 0 ? [plural(scenes, "{n} scene", "{n} scenes")] : []),
    ...(exercises > 0
      ? [plural(exercises, "{n} exercise completed", "{n} exercises completed")]
      : []),
    ...describeChallenges(done),
    ...(medal ? [`${["bronze", "silver", "gold"][medal - 1]} medal`] : []),
  ];
  if (done.length === 0) return { type: "new", label: "Not started" };
  return {
    type: finished || count("challenge") > 0 ? "done" : "begun",
    label: parts.length === 0 ? "opened" : parts.join(", "),
  };
}

/** Describes the solved challenges and earned stars, such as `["2 challenges", "1 star"]`. Omits zero counts. */
export function describeChallenges(done: readonly Done[]): readonly string[] {
  const challenges = done.filter(({ what }) => what === "challenge");
  const stars = challenges.reduce((sum, challenge) => sum + (challenge.stars ?? 0), 0);
  return [
    ...(challenges.length > 0
      ? [plural(challenges.length, "{n} challenge", "{n} challenges")]
      : []),
    ...(stars > 0 ? [plural(stars, "{n} star", "{n} stars")] : []),
  ];
}
