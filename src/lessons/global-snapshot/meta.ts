import type { LessonMeta } from "#sdk";

export default {
  id: "global-snapshot",
  title: "Global snapshots",
  chapter: "Time and order",
  summary:
    "Count all the money while it keeps moving. The sum is right, though that state never was.",
  prerequisites: ["lamport-clocks"],
  realWorld: ["Apache Flink"],
  difficulty: "advanced",
} satisfies LessonMeta;
