import type { LessonMeta } from "#sdk";

export default {
  id: "raft-reads",
  title: "Raft: linearizable reads",
  chapter: "Consensus and commit",
  summary: "Three ways to read from a cluster, and what each of them trusts in.",
  prerequisites: ["raft-replication"],
  realWorld: ["etcd", "Consul", "TiKV", "CockroachDB", "YugabyteDB"],
  difficulty: "advanced",
} satisfies LessonMeta;
