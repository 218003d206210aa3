import type { LessonMeta } from "#sdk";

export default {
  id: "byzantine-generals",
  title: "Byzantine generals",
  chapter: "Consensus and commit",
  summary: "You make traitors of generals, and see how many of them an army bears.",
  prerequisites: [],
  realWorld: ["Boeing 777 (AIMS)", "SIFT (NASA)", "PBFT", "Tendermint"],
  difficulty: "advanced",
} satisfies LessonMeta;
