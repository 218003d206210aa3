import type { LessonMeta } from "#sdk";

export default {
  id: "failure-detection",
  title: "Failure detection",
  chapter: "Membership and failure detection",
  summary: "A node is silent. Is it dead or slow? How long to wait, and how often you are wrong.",
  prerequisites: ["client-server"],
  realWorld: ["Akka", "Cassandra", "Erlang/OTP"],
  difficulty: "beginner",
} satisfies LessonMeta;
