import type { LessonMeta } from "#sdk";

export default {
  id: "raft-election",
  title: "Raft: leader election",
  chapter: "Consensus and commit",
  summary: "Five servers choose one leader, and never two in the same term.",
  prerequisites: ["cap"],
  realWorld: ["etcd", "Consul", "CockroachDB", "Kafka (KRaft)"],
  difficulty: "intermediate",
} satisfies LessonMeta;
