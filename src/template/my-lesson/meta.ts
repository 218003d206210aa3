import type { LessonMeta } from "../../sdk/teaching/lesson-meta.ts";

export default {
  id: "my-lesson",
  title: "My lesson",
  chapter: "Talking over a network",
  summary: "See an old message overtaken by a new one, and what a number on each is good for.",
  prerequisites: [],
  realWorld: ["RTP"],
} satisfies LessonMeta;
