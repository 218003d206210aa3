import type { LessonMeta } from "#sdk";

export default {
  id: "raft-membership",
  title: "Raft: membership changes",
  chapter: "Consensus and commit",
  summary: "Servers come and go while the cluster works, and there are never two clusters.",
  prerequisites: ["raft-replication"],
  realWorld: ["etcd", "Consul", "TiKV", "CockroachDB", "MongoDB"],
  difficulty: "advanced",
} satisfies LessonMeta;
