/** Prepares the next lesson, so that it opens instantly, and downloads the rest of the open one, so that it works offline. */
import { lessons } from "../../../lessons/catalog/lessons.ts";
import { keepTrying } from "../../../loading/download.ts";
import { withImports } from "../../../loading/site-files.ts";
import type { Lab } from "../../store/lab.ts";
import { preloadLesson } from "../../store/lesson-loader.ts";
import type { Page } from "../../store/page.ts";
import { progress } from "../../store/progress.ts";
import { followedPath } from "../home/followed-path.ts";
import { progressMark } from "../home/marks.ts";
import { lessonAfter } from "../home/next-lesson.ts";
import { preloadFigures } from "../scenes/figures/LazyFigure.tsx";
import { keep, siteFiles } from "./offline-copy.ts";

/** How long a lesson gets to open before the prefetching for it starts, in wall ms. */
const OPENING = 2_000;

/** Gets the canvas ready to draw a scene with these emblems. */
export type PrepareCanvas = (emblems: readonly string[]) => Promise<void>;

/** Prefetches for the open lesson and for each one that is opened later. */
export function prefetchLessons(lab: Lab, prepareCanvas: PrepareCanvas): void {
  let last: string | null = null;
  const follow = ({ route, embed, staged }: Page, delay: number): void => {
    if (route.type !== "scenes" || embed !== null || !staged || route.lesson === last) return;
    // Prefetching is optional, so an error such as full storage only ends it.
    setTimeout(() => void prefetch(lab, route.lesson, prepareCanvas).catch(() => undefined), delay);
    last = route.lesson;
  };
  follow(lab.page.getState(), 0);
  lab.page.subscribe((page) => follow(page, OPENING));
}

async function prefetch(lab: Lab, lesson: string, prepareCanvas: PrepareCanvas): Promise<void> {
  const next = lessonToPrefetch(lesson) ?? "";
  await preloadLesson(lab, next);
  const site = await siteFiles();
  // A lesson opens with its text and its first scenario.
  const opening = withImports(site, site.lessons[next]?.slice(0, 2) ?? []);
  const rest = withImports(site, [...(site.lessons[lesson] ?? []), ...site.lessonParts]);
  await keepTrying(() => keep([...new Set([...opening, ...rest])]));
  const emblems = opening.flatMap((path) => /^emblems\/(.+)\.svg$/.exec(path)?.[1] ?? []);
  await preloadFigures(lesson);
  await preloadFigures(next);
  await prepareCanvas(emblems);
  performance.mark("netsplit:prefetched");
}

/** Returns the lesson that the end of this one leads to, on the learner's path or in the order of the chapters. */
function lessonToPrefetch(lesson: string): string | undefined {
  const done = progress.list.getState();
  const path = followedPath().flatMap(({ type, id }) => (type === "lesson" ? [id] : []));
  if (!path.includes(lesson)) return lessonAfter(lessons, done, lesson)?.id;
  const ahead = path.slice(path.indexOf(lesson) + 1);
  return ahead.find((id) => progressMark(done, id).type !== "done") ?? ahead[0];
}
