import type { LessonMeta } from "#sdk";

export default {
  id: "anti-entropy",
  title: "Anti-entropy and Merkle trees",
  chapter: "Replication and consistency",
  summary:
    "Find the one row in which two replicas differ. Then see repair bring back deleted rows and spread damaged ones.",
  prerequisites: ["quorum"],
  realWorld: ["Cassandra", "Dynamo", "ScyllaDB"],
  difficulty: "advanced",
} satisfies LessonMeta;
