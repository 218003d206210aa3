import type { LessonMeta } from "#sdk";

export default {
  id: "primary-backup",
  title: "Primary-backup replication",
  chapter: "Replication and consistency",
  summary: "When may the primary say “done”? You choose, then crash it, and count what is lost.",
  prerequisites: [],
  realWorld: ["MySQL", "PostgreSQL", "MariaDB", "Redis", "GitHub (Orchestrator)"],
  difficulty: "beginner",
} satisfies LessonMeta;
