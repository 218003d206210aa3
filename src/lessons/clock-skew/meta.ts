import type { LessonMeta } from "#sdk";

export default {
  id: "clock-skew",
  title: "Clock skew and hybrid logical clocks",
  chapter: "Time and order",
  summary:
    "See how a wrong clock makes last-write-wins lose an update, and how hybrid logical clocks help.",
  prerequisites: ["lamport-clocks"],
  realWorld: ["Cassandra", "ScyllaDB", "CockroachDB", "MongoDB", "Apache Kudu"],
  difficulty: "intermediate",
} satisfies LessonMeta;
