import type { LessonMeta } from "#sdk";

export default {
  id: "raft-reads",
  title: "Raft: linearizable reads",
  chapter: "Consensus and commit",
  summary:
    "Compare three ways to read the latest value: through the log, with ReadIndex, and with a lease.",
  prerequisites: ["raft-replication"],
  realWorld: ["etcd", "Consul", "TiKV", "CockroachDB", "YugabyteDB"],
  difficulty: "advanced",
} satisfies LessonMeta;
