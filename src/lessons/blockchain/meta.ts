import type { LessonMeta } from "#sdk";

export default {
  id: "blockchain",
  title: "Blockchain: the longest chain",
  chapter: "Consensus and commit",
  summary:
    "Watch miners settle on one chain, and measure the odds that an attacker can spend a coin twice.",
  prerequisites: [],
  realWorld: ["Bitcoin", "Litecoin", "Ethereum Classic", "Monero"],
  difficulty: "intermediate",
} satisfies LessonMeta;
