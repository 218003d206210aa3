import type { LessonMeta } from "#sdk";

export default {
  id: "isolation",
  title: "Transaction isolation levels",
  chapter: "Replication and consistency",
  summary: "See which isolation levels allow dirty reads, lost updates, phantoms, and write skew.",
  prerequisites: [],
  realWorld: ["PostgreSQL", "Oracle Database", "MongoDB"],
  difficulty: "advanced",
} satisfies LessonMeta;
