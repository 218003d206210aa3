import type { LessonMeta } from "#sdk";

export default {
  id: "raft-replication",
  title: "Raft: log replication",
  chapter: "Consensus and commit",
  summary: "Once a write is committed, it survives every change of leader.",
  prerequisites: ["raft-election"],
  realWorld: ["etcd", "Consul", "TiKV", "CockroachDB", "RabbitMQ quorum queues"],
  difficulty: "intermediate",
} satisfies LessonMeta;
