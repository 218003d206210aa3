import type { LessonMeta } from "#sdk";

export default {
  id: "clock-skew",
  title: "Clock skew and hybrid logical clocks",
  chapter: "Time and order",
  summary: "The later write wins, says the rule. But later by whose clock?",
  prerequisites: ["lamport-clocks"],
  realWorld: ["Cassandra", "ScyllaDB", "CockroachDB", "MongoDB", "Apache Kudu"],
  difficulty: "intermediate",
} satisfies LessonMeta;
