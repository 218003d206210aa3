import type { LessonMeta } from "#sdk";

export default {
  id: "anti-entropy",
  title: "Anti-entropy and Merkle trees",
  chapter: "Replication and consistency",
  summary:
    "Find the one row where two replicas differ, and see how repair can bring back deleted data.",
  prerequisites: ["quorum"],
  realWorld: ["Cassandra", "Dynamo", "ScyllaDB"],
  difficulty: "advanced",
} satisfies LessonMeta;
