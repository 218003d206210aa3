import type { LessonMeta } from "#sdk";

export default {
  id: "lamport-clocks",
  title: "Lamport clocks",
  chapter: "Time and order",
  summary: "No two clocks agree, and still everybody puts everything into one order.",
  prerequisites: [],
  realWorld: ["git-bug", "Automerge", "CockroachDB (hybrid clocks)", "replicated state machines"],
  difficulty: "beginner",
} satisfies LessonMeta;
