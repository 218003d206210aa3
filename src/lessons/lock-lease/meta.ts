import type { LessonMeta } from "#sdk";

export default {
  id: "lock-lease",
  title: "Locks, leases, and fencing tokens",
  chapter: "Consensus and commit",
  summary:
    "A paused client wakes up after its lease expires, and a fencing token blocks its late write.",
  prerequisites: [],
  realWorld: ["Chubby", "ZooKeeper", "etcd", "Redis (Redlock)", "Hazelcast", "HBase"],
  difficulty: "intermediate",
} satisfies LessonMeta;
