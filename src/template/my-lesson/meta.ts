import type { LessonCard } from "../../sdk/teaching/lesson-meta.ts";

export default {
  id: "my-lesson",
  title: "My lesson",
  chapter: "Talking over a network",
  promise: "See an old message overtaken by a new one, and what a number on each is good for.",
  prerequisites: [],
  realWorld: ["RTP"],
} satisfies LessonCard;
