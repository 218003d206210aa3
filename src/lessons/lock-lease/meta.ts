import type { LessonMeta } from "#sdk";

export default {
  id: "lock-lease",
  title: "Locks, leases, and fencing tokens",
  chapter: "Consensus and commit",
  summary:
    "A lock that comes back by itself, a holder who has slept too long, and a number that saves the day.",
  prerequisites: [],
  realWorld: ["Chubby", "ZooKeeper", "etcd", "Redis (Redlock)", "Hazelcast", "HBase"],
  difficulty: "intermediate",
} satisfies LessonMeta;
