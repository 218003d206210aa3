/**
 * Finds a lesson by its ID. The ID of a custom lesson is `custom:` and then its file, or its changes to one of
 * Netsplit's lessons, packed like a shared run. Every route that takes a lesson's ID therefore works for custom lessons.
 */
import { scenesLoader, type SceneLesson } from "../../lessons/catalog/lesson-scenes.ts";
import type { Opening } from "../../worker/messages/index.ts";
import { splitIntoSegments } from "../../worker/messages/stops.ts";

export const CUSTOM = "custom:";
/** The ID of the lesson that the editor shows in its preview, which is also the name of the preview's iframe. */
export const PREVIEW = `${CUSTOM}preview`;
/** Appears wherever a custom lesson does. */
export const CUSTOM_LABEL = "Custom lesson. It isn’t part of Netsplit.";

/** Explains to the user why a custom lesson can't be opened. */
export class LessonLinkError extends Error {
  override readonly name = "LessonLinkError";
}

export const isCustomLesson = (id: string): boolean => id.startsWith(CUSTOM);

/** Returns whether this page is the editor's preview. Only a parent page from the same origin has a `frameElement`. */
export function isPreviewFrame(): boolean {
  return globalThis.frameElement?.getAttribute("name") === PREVIEW;
}

/** Returns a function that loads the lesson, or null if there is none. It can reject with a `LessonLinkError`. */
export function lessonLoader(id: string): (() => Promise<SceneLesson>) | null {
  if (id === PREVIEW && isPreviewFrame())
    return async () => (await import("./custom-lessons/preview.ts")).previewedLesson();
  if (isCustomLesson(id))
    return async () => (await import("./custom-lessons/open.ts")).openCustomLesson(id);
  return scenesLoader(id);
}

const preloaded = new Map<string, SceneLesson>();

/** Returns a lesson without waiting, if {@link preloadLesson} has loaded it. */
export const preloadedLesson = (id: string): SceneLesson | undefined => preloaded.get(id);

/**
 * Imports the text of one of Netsplit's lessons, and has the worker play its first scene. Never rejects, because
 * opening the lesson reports any problem.
 */
export async function preloadLesson(
  lab: { preload(opening: Opening): void },
  id: string,
): Promise<void> {
  const lesson = await scenesLoader(id)?.().catch(() => null);
  if (!lesson) return;
  preloaded.set(id, lesson);
  const { script, opens } = splitIntoSegments(lesson.scenes[0]!)[0]!;
  lab.preload({ script, at: opens });
}
