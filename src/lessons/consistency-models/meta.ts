import type { LessonMeta } from "#sdk";

export default {
  id: "consistency-models",
  title: "Consistency models",
  chapter: "Replication and consistency",
  summary: "The same questions to five stores: which answers may each of them give?",
  prerequisites: ["cap"],
  realWorld: ["etcd", "ZooKeeper", "COPS", "MongoDB", "Cassandra"],
  difficulty: "advanced",
} satisfies LessonMeta;
