import type { LessonMeta } from "#sdk";

export default {
  id: "consistency-models",
  title: "Consistency models",
  chapter: "Replication and consistency",
  summary:
    "Run one workload on five databases and see which consistency models each one satisfies.",
  prerequisites: ["cap"],
  realWorld: ["etcd", "ZooKeeper", "COPS", "MongoDB", "Cassandra"],
  difficulty: "advanced",
} satisfies LessonMeta;
