/** Re-exports the metadata type. It is declared in the SDK so that lessons can import it. */
export type { LessonMeta } from "../../sdk/teaching/lesson-meta.ts";
