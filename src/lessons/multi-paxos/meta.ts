import type { LessonMeta } from "#sdk";

export default {
  id: "multi-paxos",
  title: "Multi-Paxos",
  chapter: "Consensus and commit",
  summary:
    "Let one leader fill a whole log, see one gap hold up 500 commands, and find out how small a quorum may be.",
  prerequisites: ["paxos"],
  realWorld: ["Chubby", "Spanner"],
  difficulty: "advanced",
} satisfies LessonMeta;
