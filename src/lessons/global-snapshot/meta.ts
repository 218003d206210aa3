import type { LessonMeta } from "#sdk";

export default {
  id: "global-snapshot",
  title: "Global snapshots",
  chapter: "Time and order",
  summary: "Count all the money in a group of banks while transfers are still in flight.",
  prerequisites: ["lamport-clocks"],
  realWorld: ["Apache Flink"],
  difficulty: "advanced",
} satisfies LessonMeta;
