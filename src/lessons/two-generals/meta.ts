import type { LessonMeta } from "#sdk";

export default {
  id: "two-generals",
  title: "Two generals",
  chapter: "Communication",
  summary:
    "Two must act together, and messages get lost. Why no number of confirmations is enough.",
  prerequisites: [],
  realWorld: ["TCP", "SMTP"],
  difficulty: "beginner",
} satisfies LessonMeta;
