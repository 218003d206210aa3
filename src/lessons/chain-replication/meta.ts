import type { LessonMeta } from "#sdk";

export default {
  id: "chain-replication",
  title: "Chain replication",
  chapter: "Replication and consistency",
  summary:
    "Writes go in at the head, and answers come from the tail. Break the chain anywhere and watch it mend.",
  prerequisites: ["primary-backup"],
  realWorld: ["Hibari", "CRAQ", "DeepSeek 3FS"],
  difficulty: "intermediate",
} satisfies LessonMeta;
