import type { LessonMeta } from "#sdk";

export default {
  id: "blockchain",
  title: "Blockchain: the longest chain",
  chapter: "Consensus and commit",
  summary:
    "Strangers agree on one chain by luck and work alone; you take back a payment that was made.",
  prerequisites: [],
  realWorld: ["Bitcoin", "Litecoin", "Ethereum Classic", "Monero"],
  difficulty: "intermediate",
} satisfies LessonMeta;
