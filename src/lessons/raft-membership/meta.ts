import type { LessonMeta } from "#sdk";

export default {
  id: "raft-membership",
  title: "Raft: membership changes",
  chapter: "Consensus and commit",
  summary: "Add and remove servers in a running cluster without splitting it in two.",
  prerequisites: ["raft-replication"],
  realWorld: ["etcd", "Consul", "TiKV", "CockroachDB", "MongoDB"],
  difficulty: "advanced",
} satisfies LessonMeta;
