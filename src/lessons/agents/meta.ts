import type { LessonMeta } from "#sdk";

export default {
  id: "agents",
  title: "Agents",
  chapter: "Emerging topics",
  summary:
    "Agents bid for tasks, and then run into duplicate messages and cancellations that arrive too late.",
  prerequisites: ["client-server", "exactly-once"],
  realWorld: ["Agent2Agent (A2A)"],
  difficulty: "intermediate",
} satisfies LessonMeta;
