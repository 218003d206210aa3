import type { LessonMeta } from "#sdk";

export default {
  id: "saga",
  title: "Sagas",
  chapter: "Consensus and commit",
  summary:
    "Book a trip step by step, and cancel if a step fails. Nobody waits for a lock, but others see what is half done.",
  prerequisites: ["two-phase-commit", "exactly-once"],
  realWorld: ["Temporal", "Seata", "Apache Camel"],
  difficulty: "intermediate",
} satisfies LessonMeta;
