import type { LessonMeta } from "#sdk";

export default {
  id: "consensus-impossibility",
  title: "The FLP impossibility result",
  chapter: "Consensus and commit",
  summary: "Nothing fails and nothing is lost, and three nodes never agree. A coin gets them out.",
  prerequisites: ["two-generals", "paxos"],
  realWorld: ["Raft", "Paxos", "HoneyBadgerBFT"],
  difficulty: "advanced",
} satisfies LessonMeta;
