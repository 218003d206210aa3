import type { LessonMeta } from "#sdk";

export default {
  id: "vector-clocks",
  title: "Vector clocks",
  chapter: "Time and order",
  summary: "Tell whether one event happened before another or the two are concurrent.",
  prerequisites: ["lamport-clocks"],
  realWorld: ["Riak", "Voldemort", "ShiViz", "race detectors"],
  difficulty: "intermediate",
} satisfies LessonMeta;
