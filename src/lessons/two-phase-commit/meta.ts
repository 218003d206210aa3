import type { LessonMeta } from "#sdk";

export default {
  id: "two-phase-commit",
  title: "Two-phase commit",
  chapter: "Consensus and commit",
  summary:
    "All of them do it or none does, and you see who pays for that while the coordinator is down.",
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
