import type { LessonMeta } from "#sdk";

export default {
  id: "isolation",
  title: "Transaction isolation levels",
  chapter: "Replication and consistency",
  summary:
    "What transactions may see of each other, what goes wrong then, and what each level forbids.",
  prerequisites: [],
  realWorld: ["PostgreSQL", "Oracle Database", "MongoDB"],
  difficulty: "advanced",
} satisfies LessonMeta;
