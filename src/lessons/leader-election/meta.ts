import type { LessonMeta } from "#sdk";

export default {
  id: "leader-election",
  title: "Leader election: bully and ring",
  chapter: "Consensus and commit",
  summary: "Compare two classic election algorithms by what they cost and what breaks them.",
  prerequisites: [],
  realWorld: ["VRRP", "Token Ring", "Elasticsearch (before 7)"],
  difficulty: "beginner",
} satisfies LessonMeta;
