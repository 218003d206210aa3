import type { LessonMeta } from "#sdk";

export default {
  id: "pbft",
  title: "PBFT",
  chapter: "Consensus and commit",
  summary: "Four replicas keep one log although one of them lies, even if that one is the leader.",
  prerequisites: ["byzantine-generals", "raft-replication"],
  realWorld: ["Tendermint", "BFT-SMaRt", "Hyperledger Fabric"],
  difficulty: "advanced",
} satisfies LessonMeta;
