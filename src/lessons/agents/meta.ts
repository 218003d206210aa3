import type { LessonMeta } from "#sdk";

export default {
  id: "agents",
  title: "Agents",
  chapter: "Emerging topics",
  summary: "Agents bid for a job. Get it done once, with one final state, and right.",
  prerequisites: ["client-server", "exactly-once"],
  realWorld: ["Agent2Agent (A2A)"],
  difficulty: "intermediate",
} satisfies LessonMeta;
