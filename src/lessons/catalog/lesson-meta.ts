/** The card's type lives in the kernel, where a lesson's folder may import it from. */
export type { LessonMeta } from "../../sdk/teaching/lesson-meta.ts";
