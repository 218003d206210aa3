import type { LessonMeta } from "#sdk";

export default {
  id: "leader-election",
  title: "Leader election: bully and ring",
  chapter: "Consensus and commit",
  summary: "Two ways to choose a leader, what each costs, and what breaks them.",
  prerequisites: [],
  realWorld: ["VRRP", "Token Ring", "Elasticsearch (before 7)"],
  difficulty: "beginner",
} satisfies LessonMeta;
