/** How long each lesson takes. The build computes this from the lesson's text and playback (`tools/vite/minutes.ts`). */
const found = import.meta.glob<number>("/src/lessons/*/lesson.md", {
  query: "?minutes",
  import: "default",
  eager: true,
});

/** Returns the minutes that it takes to read and watch a lesson, without its exercises, or null if it has no scenes. */
export function minutesOf(lesson: string): number | null {
  return found[`/src/lessons/${lesson}/lesson.md`] ?? null;
}
