import type { LessonMeta } from "#sdk";

export default {
  id: "consensus-impossibility",
  title: "The FLP impossibility result",
  chapter: "Consensus and commit",
  summary: "Message delays alone keep three healthy nodes from agreeing until they flip coins.",
  prerequisites: ["two-generals", "paxos"],
  realWorld: ["Raft", "Paxos", "HoneyBadgerBFT"],
  difficulty: "advanced",
} satisfies LessonMeta;
