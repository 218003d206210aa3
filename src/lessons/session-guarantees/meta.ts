import type { LessonMeta } from "#sdk";

export default {
  id: "session-guarantees",
  title: "Session guarantees",
  chapter: "Replication and consistency",
  summary: "You save, reload, and your change is gone. See why that happens and how to prevent it.",
  prerequisites: ["quorum"],
  realWorld: ["Azure Cosmos DB", "MongoDB", "MediaWiki", "Bayou"],
  difficulty: "intermediate",
} satisfies LessonMeta;
