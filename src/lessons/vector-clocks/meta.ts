import type { LessonMeta } from "#sdk";

export default {
  id: "vector-clocks",
  title: "Vector clocks",
  chapter: "Time and order",
  summary: "Two events and their numbers: before, after, or neither? The numbers know.",
  prerequisites: ["lamport-clocks"],
  realWorld: ["Riak", "Voldemort", "ShiViz", "race detectors"],
  difficulty: "intermediate",
} satisfies LessonMeta;
