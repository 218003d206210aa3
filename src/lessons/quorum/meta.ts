import type { LessonMeta } from "#sdk";

export default {
  id: "quorum",
  title: "Quorums: N, R, and W",
  chapter: "Replication and consistency",
  summary:
    "Choose how many replicas each read and write must reach, and measure how stale the reads are.",
  prerequisites: ["cap"],
  realWorld: ["Amazon Dynamo", "Cassandra", "Riak", "ScyllaDB", "Voldemort"],
  difficulty: "intermediate",
} satisfies LessonMeta;
