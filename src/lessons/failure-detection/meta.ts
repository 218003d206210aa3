import type { LessonMeta } from "#sdk";

export default {
  id: "failure-detection",
  title: "Failure detection",
  chapter: "Membership and failure detection",
  summary:
    "Is a silent node dead or just slow? Choose how long to wait, and count the false alarms.",
  prerequisites: ["client-server"],
  realWorld: ["Akka", "Cassandra", "Erlang/OTP"],
  difficulty: "beginner",
} satisfies LessonMeta;
