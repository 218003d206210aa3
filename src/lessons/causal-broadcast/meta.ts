import type { LessonMeta } from "#sdk";

export default {
  id: "causal-broadcast",
  title: "Causal broadcast",
  chapter: "Time and order",
  summary: "Keep a reply in a group chat from showing up before the question.",
  prerequisites: ["vector-clocks"],
  realWorld: ["Isis", "Automerge", "Loro"],
  difficulty: "intermediate",
} satisfies LessonMeta;
