import type { LessonMeta } from "#sdk";

export default {
  id: "paxos",
  title: "Paxos: choosing one value",
  chapter: "Consensus and commit",
  summary:
    "Competing proposers get a majority to choose one value, and that choice can never change.",
  prerequisites: [],
  realWorld: ["Chubby", "Spanner", "Cassandra", "ScyllaDB", "Ceph monitors"],
  difficulty: "advanced",
} satisfies LessonMeta;
