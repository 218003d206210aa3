import type { LessonMeta } from "#sdk";

export default {
  id: "my-lesson",
  title: "My lesson",
  chapter: "Talking over a network",
  summary: "See an old message overtaken by a new one, and what a number on each is good for.",
  prerequisites: [],
  realWorld: ["RTP"],
} satisfies LessonMeta;
