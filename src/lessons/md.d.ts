/** A lesson in scenes, as `tools/vite/lessons.ts` reads it. */
declare module "*/lesson.md" {
  import type { SceneLesson } from "#sdk";

  const lesson: SceneLesson;
  export default lesson;
}
