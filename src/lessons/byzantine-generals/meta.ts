import type { LessonMeta } from "#sdk";

export default {
  id: "byzantine-generals",
  title: "Byzantine generals",
  chapter: "Consensus and commit",
  summary:
    "Turn generals into traitors, and see why four generals can tolerate one traitor but three can’t.",
  prerequisites: [],
  realWorld: ["Boeing 777 (AIMS)", "SIFT (NASA)", "PBFT", "Tendermint"],
  difficulty: "advanced",
} satisfies LessonMeta;
