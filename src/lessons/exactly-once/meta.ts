import type { LessonMeta } from "#sdk";

export default {
  id: "exactly-once",
  title: "Exactly-once semantics",
  chapter: "Communication",
  summary: "Pay once, hear nothing, ask again: is it paid twice, once or not at all?",
  prerequisites: [],
  realWorld: ["Stripe’s API", "Kafka producers", "NFS", "AWS APIs", "card payments"],
  difficulty: "beginner",
} satisfies LessonMeta;
