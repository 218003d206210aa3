import type { LessonMeta } from "#sdk";

export default {
  id: "primary-backup",
  title: "Primary-backup replication",
  chapter: "Replication and consistency",
  summary: "Choose when the primary acknowledges a write. Then crash it and count the lost writes.",
  prerequisites: [],
  realWorld: ["MySQL", "PostgreSQL", "MariaDB", "Redis", "GitHub (Orchestrator)"],
  difficulty: "beginner",
} satisfies LessonMeta;
