import type { LessonMeta } from "#sdk";

export default {
  id: "cap",
  title: "The CAP theorem",
  chapter: "Replication and consistency",
  summary:
    "Split the network between five replicas, and choose what to give up: an answer, or the right answer.",
  prerequisites: [],
  realWorld: ["etcd", "Cassandra", "DynamoDB", "Riak", "PostgreSQL with synchronous replicas"],
  difficulty: "beginner",
} satisfies LessonMeta;
