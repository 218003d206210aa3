import type { LessonMeta } from "#sdk";

export default {
  id: "two-phase-commit",
  title: "Two-phase commit",
  chapter: "Consensus and commit",
  summary: "Every participant commits or none does, but a crashed coordinator can block them all.",
  prerequisites: [],
  realWorld: [
    "PostgreSQL (PREPARE TRANSACTION)",
    "MySQL (XA)",
    "Citus",
    "Jakarta Transactions",
    "Spanner",
  ],
  difficulty: "intermediate",
} satisfies LessonMeta;
