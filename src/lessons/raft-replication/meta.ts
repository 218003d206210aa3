import type { LessonMeta } from "#sdk";

export default {
  id: "raft-replication",
  title: "Raft: log replication",
  chapter: "Consensus and commit",
  summary: "What a majority has written down stays, no matter who leads next.",
  prerequisites: ["raft-election"],
  realWorld: ["etcd", "Consul", "TiKV", "CockroachDB", "RabbitMQ quorum queues"],
  difficulty: "intermediate",
} satisfies LessonMeta;
