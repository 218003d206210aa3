/** Remembers which learning path the learner came from, so that “Next lesson” can follow it even after a reload. */
import type { Stop } from "../../../lessons/paths/path.ts";
import { stopsOf } from "../../../lessons/paths/paths.ts";
import { paths } from "../../../lessons/paths/text.ts";
import { remember, remembered } from "../../store/preferences.ts";

/** Records the ID of the learning path that the learner chose a lesson from, or null for the chapter order. */
export function followPath(id: string | null): void {
  remember("path", id ?? "");
}

/** Returns the stops of the path that the learner is following. It's empty if there's no such path. */
export function followedPath(): readonly Stop[] {
  const followed = remembered(
    "path",
    paths.map(({ id }) => id),
    "",
  );
  return paths.find(({ id }) => id === followed)?.steps.flatMap(stopsOf) ?? [];
}

/** Returns whether a lesson is on the path that the learner is following. */
export function isOnFollowedPath(lesson: string): boolean {
  return followedPath().some(({ type, id }) => type === "lesson" && id === lesson);
}
