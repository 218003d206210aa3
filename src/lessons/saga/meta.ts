import type { LessonMeta } from "#sdk";

export default {
  id: "saga",
  title: "Sagas",
  chapter: "Consensus and commit",
  summary: "Book a trip one step at a time, and undo the earlier steps when one fails.",
  prerequisites: ["two-phase-commit", "exactly-once"],
  realWorld: ["Temporal", "Seata", "Apache Camel"],
  difficulty: "intermediate",
} satisfies LessonMeta;
