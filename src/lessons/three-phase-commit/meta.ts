import type { LessonMeta } from "#sdk";

export default {
  id: "three-phase-commit",
  title: "Three-phase commit",
  chapter: "Consensus and commit",
  summary: "An extra phase avoids blocking after a crash, but a partition can split the decision.",
  prerequisites: ["two-phase-commit"],
  realWorld: [],
  difficulty: "advanced",
} satisfies LessonMeta;
