import type { LessonMeta } from "#sdk";

export default {
  id: "gossip",
  title: "Gossip",
  chapter: "Membership and failure detection",
  summary:
    "Spread a rumor among up to a thousand nodes, and see how fast it travels and who misses it.",
  prerequisites: [],
  realWorld: ["Cassandra", "Amazon S3", "Consul and Serf", "Redis Cluster", "Riak"],
  difficulty: "beginner",
} satisfies LessonMeta;
