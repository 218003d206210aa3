import type { LessonMeta } from "#sdk";

export default {
  id: "multi-paxos",
  title: "Multi-Paxos",
  chapter: "Consensus and commit",
  summary: "One leader fills a whole log, and a single gap holds up every later command.",
  prerequisites: ["paxos"],
  realWorld: ["Chubby", "Spanner"],
  difficulty: "advanced",
} satisfies LessonMeta;
