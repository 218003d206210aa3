import type { LessonMeta } from "#sdk";

export default {
  id: "cap",
  title: "The CAP theorem",
  chapter: "Replication and consistency",
  summary:
    "Shut the door between five copies, and choose what to give up: an answer, or the right answer.",
  prerequisites: [],
  realWorld: ["etcd", "Cassandra", "DynamoDB", "Riak", "PostgreSQL with synchronous replicas"],
  difficulty: "beginner",
} satisfies LessonMeta;
