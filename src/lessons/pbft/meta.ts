import type { LessonMeta } from "#sdk";

export default {
  id: "pbft",
  title: "PBFT",
  chapter: "Consensus and commit",
  summary: "Four replicas agree on a log even when one of them lies, including the primary.",
  prerequisites: ["byzantine-generals", "raft-replication"],
  realWorld: ["Tendermint", "BFT-SMaRt", "Hyperledger Fabric"],
  difficulty: "advanced",
} satisfies LessonMeta;
