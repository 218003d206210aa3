import type { LessonMeta } from "#sdk";

export default {
  id: "consistent-hashing",
  title: "Consistent hashing",
  chapter: "Scaling out",
  summary: "Add a server, and hash mod N moves most of your keys. See how a ring moves only a few.",
  prerequisites: [],
  realWorld: [
    "memcached clients (ketama)",
    "Amazon Dynamo",
    "Apache Cassandra",
    "HAProxy",
    "Redis Cluster",
  ],
  difficulty: "beginner",
} satisfies LessonMeta;
