import type { LessonMeta } from "#sdk";

export default {
  id: "paxos",
  title: "Paxos: choosing one value",
  chapter: "Consensus and commit",
  summary:
    "Several ask, more than half must agree, and once a value is chosen nobody can choose another one.",
  prerequisites: [],
  realWorld: ["Chubby", "Spanner", "Cassandra", "ScyllaDB", "Ceph monitors"],
  difficulty: "advanced",
} satisfies LessonMeta;
