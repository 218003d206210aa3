/** Turns a role-play into ordinary scenes, so that the lesson player and the tests can play it like any other. */
import type { Beat, Choice, LessonScene, RolePlay, Step } from "./scenes.ts";

/** Returns the scene in which every decision is right. Decision `i` has two beats: its lead-in at `2i`, and its outcome. */
export function mainScene(rolePlay: RolePlay): LessonScene {
  const steps = rolePlay.decisions.flatMap(({ lead, choices }) => [
    lead,
    choices.find(({ right }) => right)!.outcome,
  ]);
  return sceneOf(rolePlay, steps);
}

/** Returns a scene with one beat that shows where a wrong choice leads, or null if the choice has no run of its own. */
export function detourScene(rolePlay: RolePlay, { right, outcome }: Choice): LessonScene | null {
  return right || !outcome.run ? null : sceneOf(rolePlay, [outcome]);
}

function sceneOf({ setting, you }: RolePlay, steps: readonly Step[]): LessonScene {
  // Unless a step says otherwise, it highlights the learner's node and the messages that come and go there.
  const others = (setting.stage ?? []).filter(({ id }) => id !== you);
  const ways = others.flatMap(({ id }) => [`${id}>${you}`, `${you}>${id}`]);
  const light = setting.stage && { nodes: [you], ways, only: false };
  const parts = steps.map((step): Beat => ({
    ...step,
    type: "beat",
    caption: "",
    watch: "",
    texts: {},
    light: step.light ?? light,
  }));
  return { ...setting, title: "", parts, turn: null };
}
