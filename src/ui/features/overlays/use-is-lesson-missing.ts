import { useInPhase, usePage } from "../../components/lab-context.ts";
import { SANDBOX, WORKSHOP } from "../../store/routes.ts";

/** Returns whether the address names a lesson that doesn't exist, so that there is no run to control or explain. */
export function useIsLessonMissing(): boolean {
  const failed = useInPhase("failed");
  return usePage(
    ({ lesson, lessonMeta }) =>
      failed && lessonMeta === null && lesson !== SANDBOX && lesson !== WORKSHOP,
  );
}
