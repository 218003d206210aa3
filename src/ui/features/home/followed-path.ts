/** Remembers which learning path the learner came from, so that “Next lesson” can follow it even after a reload. */
import { paths } from "../../../lessons/paths/text.ts";
import { remember, remembered } from "../../store/preferences.ts";

/** Records the ID of the learning path that the learner chose a lesson from, or null for the chapter order. */
export function followPath(id: string | null): void {
  remember("path", id ?? "");
}

/** Returns the lesson IDs of the path that the learner is following. It's empty if there's no such path. */
export function followedPath(): readonly string[] {
  const followed = remembered(
    "path",
    paths.map(({ id }) => id),
    "",
  );
  return paths.find(({ id }) => id === followed)?.steps.flatMap(({ lessons }) => lessons) ?? [];
}
