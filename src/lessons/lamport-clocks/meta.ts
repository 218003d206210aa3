import type { LessonMeta } from "#sdk";

export default {
  id: "lamport-clocks",
  title: "Lamport clocks",
  chapter: "Time and order",
  summary: "Use simple counters to put all events in one order without synchronized clocks.",
  prerequisites: [],
  realWorld: ["git-bug", "Automerge", "CockroachDB (hybrid clocks)", "replicated state machines"],
  difficulty: "beginner",
} satisfies LessonMeta;
