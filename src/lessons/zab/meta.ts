import type { LessonMeta } from "#sdk";

export default {
  id: "zab",
  title: "Zab: ZooKeeper’s atomic broadcast",
  chapter: "Consensus and commit",
  summary: "See why ZooKeeper never keeps a change without the changes that came before it.",
  prerequisites: ["multi-paxos"],
  realWorld: ["ZooKeeper"],
  difficulty: "advanced",
} satisfies LessonMeta;
