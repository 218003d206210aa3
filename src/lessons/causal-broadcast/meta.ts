import type { LessonMeta } from "#sdk";

export default {
  id: "causal-broadcast",
  title: "Causal broadcast",
  chapter: "Time and order",
  summary: "In a group chat the answer arrives before the question. How often, and what stops it?",
  prerequisites: ["vector-clocks"],
  realWorld: ["Isis", "Automerge", "Loro"],
  difficulty: "intermediate",
} satisfies LessonMeta;
