import type { LessonMeta } from "#sdk";

export default {
  id: "chain-replication",
  title: "Chain replication",
  chapter: "Replication and consistency",
  summary:
    "Writes enter at the head, responses come from the tail, and the chain repairs itself after a crash.",
  prerequisites: ["primary-backup"],
  realWorld: ["Hibari", "CRAQ", "DeepSeek 3FS"],
  difficulty: "intermediate",
} satisfies LessonMeta;
