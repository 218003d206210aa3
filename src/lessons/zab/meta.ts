import type { LessonMeta } from "#sdk";

export default {
  id: "zab",
  title: "Zab: ZooKeeper’s atomic broadcast",
  chapter: "Consensus and commit",
  summary:
    "Crash a leader with two changes under way, and see why ZooKeeper never keeps the second without the first.",
  prerequisites: ["multi-paxos"],
  realWorld: ["ZooKeeper"],
  difficulty: "advanced",
} satisfies LessonMeta;
