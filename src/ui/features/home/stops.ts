/** Describes the stops of learning paths. It needs the Sandbox's content, so it must load on demand. */
import { findLesson } from "../../../lessons/catalog/lessons.ts";
import type { Stop } from "../../../lessons/paths/path.ts";
import { challengeById } from "../../../sandbox/content/challenges.ts";
import { exampleWithId } from "../../../sandbox/content/examples.ts";
import { isSolved } from "../../store/grading.ts";
import type { Done } from "../../store/progress.ts";
import { linkTo, linkToSandbox } from "../../store/routes.ts";
import { exampleMark } from "../sandbox/examples/example-progress.ts";
import { progressMark, type Mark } from "./marks.ts";

const SOLVED: Mark = { type: "done", label: "Solved" };
const UNSOLVED: Mark = { type: "new", label: "Not solved" };

export interface DescribedStop extends Stop {
  readonly title: string;
  readonly href: string;
  readonly mark: Mark;
}

/** Adds each stop's title, link, and progress. Stops that don't exist are left out. */
export function describeStops(stops: readonly Stop[], list: readonly Done[]): DescribedStop[] {
  return stops.flatMap((stop) => {
    const { type, id } = stop;
    const found = titleAndMark(stop, list);
    const href = type === "lesson" ? linkTo(id, null) : linkToSandbox({ type, id });
    return found ? { ...stop, ...found, href } : [];
  });
}

function titleAndMark({ type, id }: Stop, list: readonly Done[]) {
  if (type === "example") {
    const example = exampleWithId(id);
    return example && { title: example.title, mark: exampleMark(list, example) };
  }
  if (type === "lesson") {
    const lesson = findLesson(id);
    return lesson && { title: lesson.title, mark: progressMark(list, id) };
  }
  const challenge = challengeById(id);
  return (
    challenge && { title: challenge.title, mark: isSolved(list, challenge) ? SOLVED : UNSOLVED }
  );
}

/**
 * Returns the first unfinished stop after `here`, or the very next one if all are finished. Returns null at the end of
 * the path, or if `here` isn't on it.
 */
export function stopAfter(
  path: readonly Stop[],
  here: Stop,
  list: readonly Done[],
): DescribedStop | null {
  const at = path.findIndex(({ type, id }) => type === here.type && id === here.id);
  const ahead = at < 0 ? [] : describeStops(path.slice(at + 1), list);
  return ahead.find(({ mark }) => mark.type !== "done") ?? ahead[0] ?? null;
}
