import type { LessonMeta } from "#sdk";

export default {
  id: "three-phase-commit",
  title: "Three-phase commit",
  chapter: "Consensus and commit",
  summary:
    "One more phase, and a crashed coordinator blocks nobody. But a partition can commit here and abort there.",
  prerequisites: ["two-phase-commit"],
  realWorld: [],
  difficulty: "advanced",
} satisfies LessonMeta;
