/** A `lesson.md` file, which the build compiles into scenes. */
declare module "*/lesson.md" {
  import type { SceneLesson } from "#sdk";

  const lesson: SceneLesson;
  export default lesson;
}
