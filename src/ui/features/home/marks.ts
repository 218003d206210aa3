import { plural } from "../../../sim/text/plural.ts";
import { doneIn, type Achievement, type Done } from "../../store/progress.ts";

/** How far somebody has come in a lesson. */
export interface Mark {
  readonly type: "new" | "begun" | "done";
  /** In words, for anyone who cannot see the mark. */
  readonly says: string;
}

/** Begun when it was opened; done when all its scenes were seen, or a challenge was met. */
export function markOf(list: readonly Done[], lesson: string): Mark {
  const done = doneIn(list, lesson);
  const count = (what: Achievement): number =>
    done.filter((candidate) => candidate.what === what).length;
  const scenes = count("scene");
  const turns = count("turn");
  const finished = count("lesson") > 0;
  const parts = [
    ...(finished ? ["finished"] : scenes > 0 ? [plural(scenes, "{n} scene", "{n} scenes")] : []),
    ...(turns > 0 ? [plural(turns, "{n} exercise completed", "{n} exercises completed")] : []),
    ...challengesIn(done),
  ];
  if (done.length === 0) return { type: "new", says: "Not started" };
  return {
    type: finished || count("challenge") > 0 ? "done" : "begun",
    says: parts.length === 0 ? "opened" : parts.join(", "),
  };
}

/** The challenges that were met, and their stars, in words; what there is none of is left out. */
export function challengesIn(done: readonly Done[]): readonly string[] {
  const challenges = done.filter(({ what }) => what === "challenge");
  const stars = challenges.reduce((sum, challenge) => sum + (challenge.stars ?? 0), 0);
  return [
    ...(challenges.length > 0
      ? [plural(challenges.length, "{n} challenge", "{n} challenges")]
      : []),
    ...(stars > 0 ? [plural(stars, "{n} star", "{n} stars")] : []),
  ];
}
